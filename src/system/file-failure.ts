/** What the system says of a file, as a person would. */
const reasons: Readonly<Record<string, string>> = {
  EACCES: "permission denied",
  EPERM: "permission denied",
  EISDIR: "it is a directory, not a file",
  ENOTDIR: "a component of its path is not a directory",
  EEXIST: "a file or directory with that name already exists",
  ENOSPC: "the disk is full",
  EDQUOT: "the disk quota is exceeded",
  EROFS: "the file system is read-only",
  ENAMETOOLONG: "its name is too long",
  ELOOP: "its symbolic links form a loop",
  EMFILE: "too many files are open"
};
const missing = {
  read: "it does not exist",
  written: "its directory does not exist or does not allow new files"
} as const;

/**
 * Why a file or directory could not be read or written, to stand after the name that the user typed: the system's own
 * text has another one, such as that of a file which is not whole yet. Errors of ours keep their words.
 */
export function fileFailure(error: unknown, done: keyof typeof missing): string {
  if (!(error instanceof Error)) return String(error);
  const {code = "", syscall, message} = error as NodeJS.ErrnoException;
  if (syscall === undefined) return message;
  const reason = code === "ENOENT" ? missing[done] : reasons[code];
  return `cannot be ${done}: ${reason ?? systemText(message)}`;
}

/** "EIO: i/o error, read" without its code and call. */
const systemText = (message: string) => message.replace(/^[A-Z\d]+: /, "").replace(/, \w+(?: '.*)?$/s, "");
