// Detects unknown fields in Kubernetes objects.

/**
 * Returns the path of the first field that `check` never reads, or undefined if it reads them all. Published Kubernetes
 * schemas accept unknown fields that an API server rejects, but their compiled validators read only known fields.
 */
export function unreadField(document: object, check: (document: object) => void): string | undefined {
  const unread = new Set<string>();
  check(trackReads(document, "", unread) as object);
  return unread.values().next().value;
}

/** The `elements` of an Argo CD generator can have arbitrary fields. */
const FREE_FORM_KEY = "elements";

/** Returns a copy of a value that removes each field from `unread` when it is read. */
function trackReads(value: unknown, path: string, unread: Set<string>): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item, index) => trackReads(item, `${path}/${index}`, unread));
  const copy: Record<string, unknown> = {};
  for (const [key, part] of Object.entries(value)) {
    // The published schemas strip `description` fields along with their documentation.
    if (key !== "description") unread.add(`${path}/${key}`);
    copy[key] = key === FREE_FORM_KEY ? part : trackReads(part, `${path}/${key}`, unread);
  }
  return new Proxy(copy, {
    get(target, key, receiver) {
      unread.delete(`${path}/${String(key)}`);
      return Reflect.get(target, key, receiver);
    }
  });
}
