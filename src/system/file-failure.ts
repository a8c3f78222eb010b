// Turns file system errors into readable messages.

const reasonsByCode: Readonly<Record<string, string>> = {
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
const notFoundReasons = {
  read: "it does not exist",
  written: "its directory does not exist or does not allow new files"
} as const;

/**
 * Describes why a file or directory could not be read or written, as a phrase to print after its path. An error that is
 * not from the file system keeps its own message.
 *
 * Node's message is not used as is, because it can name a path that the user did not type, such as a temporary file.
 */
export function describeFileError(error: unknown, action: keyof typeof notFoundReasons): string {
  if (!(error instanceof Error)) return String(error);
  const {code = "", syscall, message} = error as NodeJS.ErrnoException;
  if (syscall === undefined) return message;
  const reason = code === "ENOENT" ? notFoundReasons[action] : reasonsByCode[code];
  return `cannot be ${action}: ${reason ?? stripErrorCode(message)}`;
}

/** Removes the code and system call from a message, so that "EIO: i/o error, read" becomes "i/o error". */
const stripErrorCode = (message: string) => message.replace(/^[A-Z\d]+: /, "").replace(/, \w+(?: '.*)?$/s, "");
