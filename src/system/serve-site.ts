import {createReadStream, existsSync, readFileSync, statSync} from "node:fs";
import {createServer, type IncomingMessage, type ServerResponse} from "node:http";
import type {AddressInfo} from "node:net";
import {dirname, extname, join, sep} from "node:path";
import {fileURLToPath} from "node:url";

const types: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".txt": "text/plain; charset=utf-8"
};
/** Names of these folders hold a hash, so that their files never change. */
const hashed = /^\/_(file|import|node|observablehq)\//;
const POLICY = "content-security-policy.txt";

/**
 * Serves the built site until the program ends.
 *
 * @param port 0 takes any that is free
 * @returns its address
 * @throws Error with one line that says why it cannot be served there
 */
export async function serveSite({port, host}: {port: number; host: string}): Promise<string> {
  const folder = siteFolder(dirname(fileURLToPath(import.meta.url)));
  const policy = readFileSync(join(folder, POLICY), "utf8").trim();
  const server = createServer((request, response) => answer(request, response, folder, policy));
  await new Promise<void>((resolve, reject) => {
    server.once("error", (error: NodeJS.ErrnoException) => reject(new Error(whyNot(error, port, host))));
    server.listen(port, host, resolve);
  });
  const {port: taken} = server.address() as AddressInfo;
  return `http://${host.includes(":") ? `[${host}]` : host}:${taken}/`;
}

/** The site beside the program, or in a folder around it. */
function siteFolder(from: string): string {
  const folder = join(from, "dist");
  if (existsSync(join(folder, POLICY))) return folder;
  if (dirname(from) === from) throw new Error('the site has not been built. Run "npm run build" first.');
  return siteFolder(dirname(from));
}

function whyNot({code, message}: NodeJS.ErrnoException, port: number, host: string): string {
  if (code === "EADDRINUSE")
    return `--port ${port} is already in use. Choose another port, such as --port ${port + 1}.`;
  if (code === "EACCES") return `--port ${port} requires elevated privileges. Choose port 1024 or higher.`;
  if (code === "EADDRNOTAVAIL" || code === "ENOTFOUND")
    return `--host ${host} is not a local address. Use one such as 127.0.0.1.`;
  return message;
}

function answer({method, url = "/"}: IncomingMessage, response: ServerResponse, folder: string, policy: string): void {
  if (method !== "GET" && method !== "HEAD") return void response.writeHead(405, {Allow: "GET, HEAD"}).end();
  const path = pathOf(url);
  const file = path === undefined ? undefined : fileAt(folder, path);
  if (path === undefined || !file)
    return void response.writeHead(404, {"Content-Type": "text/plain"}).end("not found\n");
  response.writeHead(200, {
    "Content-Type": types[extname(file)] ?? "application/octet-stream",
    "Content-Length": statSync(file).size,
    "Content-Security-Policy": policy,
    "X-Content-Type-Options": "nosniff",
    "Cache-Control": hashed.test(path) ? "public, max-age=31536000, immutable" : "no-cache"
  });
  if (method === "HEAD") return void response.end();
  createReadStream(file)
    .on("error", () => response.destroy())
    .pipe(response);
}

/** The path of an address, or undefined where it is none. */
function pathOf(url: string): string | undefined {
  try {
    const path = decodeURIComponent(url.replace(/[?#].*$/s, ""));
    return path.startsWith("/") && !path.includes("\0") ? path : undefined;
  } catch {
    return undefined;
  }
}

/** The file of a path, which may leave out its ending; nothing outside the folder. */
function fileAt(folder: string, path: string): string | undefined {
  const target = join(folder, path);
  if (target !== folder && !target.startsWith(folder + sep)) return undefined;
  return [target, `${target}.html`, join(target, "index.html")].find((file) =>
    statSync(file, {throwIfNoEntry: false})?.isFile()
  );
}
