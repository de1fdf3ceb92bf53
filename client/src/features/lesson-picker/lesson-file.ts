import { FileTextError } from '#shared/base/file-text.ts';
import { withVersion } from '#shared/teaching/lesson-version.ts';
import { LESSON_LIMITS } from '#shared/teaching/checks/limits.ts';
import { readFile } from '#client/src/ui/read-file.ts';
import { t } from './errors/messages.ts';

const FILE_KIB_MAX = LESSON_LIMITS.bytes / 1024;

/** The message names the file and says what to correct. */
export class LessonFileError extends Error {
  override readonly name = 'LessonFileError';
}

/** The JSON object in a lesson file; the server checks its fields. Throws LessonFileError. */
export async function readLessonFile(file: File, kibMax = FILE_KIB_MAX): Promise<object> {
  const checkSize = (bytes: number): void => {
    const kib = Math.ceil(bytes / 1024);
    if (kib > kibMax) throw new LessonFileError(t('tooLarge', { file: file.name, kib, max: kibMax }));
  };
  // The limit applies to the text in UTF-8. In UTF-16, the same text takes up to twice as many bytes and a mark.
  if (file.size > 2 * kibMax * 1024 + 2) checkSize(file.size);
  const text = await readFile(file).catch((error: unknown) => {
    throw error instanceof FileTextError
      ? new LessonFileError(t('unreadable', { file: file.name, reason: error.message }))
      : error;
  });
  checkSize(new Blob([text]).size);
  if (text.trim() === '') throw new LessonFileError(t('empty', { file: file.name }));
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    // The second parser may fail to load, or run out of stack.
    throw new LessonFileError(
      await describeSyntaxError(file.name, text).catch(() => t('noObject', { file: file.name })),
    );
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new LessonFileError(t('noObject', { file: file.name }));
  return value;
}

/** `JSON.parse` reports a position only in some browsers, and only for some mistakes. */
async function describeSyntaxError(name: string, text: string): Promise<string> {
  const { printParseErrorCode, visit } = await import('jsonc-parser');
  const messages: string[] = [];
  visit(
    text,
    {
      onError: (code, _offset, _length, line, column) => {
        const cause = t.lookUp(`syntax.${printParseErrorCode(code)}`, { brace: '}' }) ?? t('unexpected');
        messages.push(t('syntax', { file: name, line: line + 1, column: column + 1, cause }));
      },
    },
    { disallowComments: true },
  );
  return messages[0] ?? t('noObject', { file: name });
}

/** A lesson as the text of a file: indented, unless that would take it past the size limit. */
export function lessonFileText(lesson: object): string {
  const file = withVersion(lesson);
  const indented = `${JSON.stringify(file, null, 2)}\n`;
  return new TextEncoder().encode(indented).length <= LESSON_LIMITS.bytes ? indented : JSON.stringify(file);
}
