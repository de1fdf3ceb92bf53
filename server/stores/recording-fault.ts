import type { RecordingReadResult } from '#shared/recording/read.ts';

/**
 * Why a stored recording cannot be resumed, as a sentence without its subject; null if it can. `id`: the recording that
 * the file must hold; null if any will do.
 */
export function recordingFault({ recording, damage }: RecordingReadResult, id: string | null): string | null {
  if (damage?.code === 'newer') return 'was written by a newer version, which is needed to check it';
  if (damage?.code === 'header' && damage.line === 1) return 'is empty';
  if (damage !== null && (recording === null || !damage.torn))
    return `is damaged at line ${damage.line} (${damage.message})`;
  const found = recording?.header.id ?? null;
  return id === null || found === id ? null : `holds another recording, ${found ?? ''}`;
}
