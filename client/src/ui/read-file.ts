import {
  decodeFile,
  checkFileSize,
  FileTextError,
  textOfFile,
  type FileText,
} from '#shared/base/file-text.ts';

/** The text of a file that somebody dropped or chose. Throws FileTextError, also for a folder. */
export async function readFile(file: File): Promise<string> {
  return textOfFile(await bytesOf(file));
}

/** The same for a recording, whose chain finds every byte that was changed. */
export async function readRecordingFile(file: File): Promise<FileText> {
  return decodeFile(await bytesOf(file));
}

/** Throws FileTextError. */
export async function bytesOf(file: File): Promise<Uint8Array> {
  checkFileSize(file.size);
  try {
    return new Uint8Array(await file.arrayBuffer());
  } catch {
    // A browser hands over a folder like a file, and refuses when it is read.
    throw new FileTextError('cannot be read: it is a folder or no longer exists');
  }
}
