/** What file systems and file browsers put into a folder by themselves. */
const SYSTEM_FILES =
  /^(?:\.ds_store|lost\+found|thumbs\.db|desktop\.ini|\$recycle\.bin|system volume information|@eadir)$/i;

export function isSystemFile(name: string): boolean {
  return SYSTEM_FILES.test(name);
}

/** Whether a folder with only such entries still counts as empty. */
export function isHiddenOrSystemFile(name: string): boolean {
  return name.startsWith('.') || isSystemFile(name);
}
