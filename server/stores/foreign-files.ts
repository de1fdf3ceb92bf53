/** What file systems and file browsers put into a folder by themselves, besides hidden files. */
const SYSTEM_FILES =
  /^(?:lost\+found|thumbs\.db|desktop\.ini|\$recycle\.bin|system volume information|@eadir)$/i;

/** Whether a folder with only such entries still counts as empty. */
export function isHiddenOrSystemFile(name: string): boolean {
  return name.startsWith('.') || SYSTEM_FILES.test(name);
}
