import { packJson, unpackJson, type Unpacked } from '#shared/packing/packed-json.ts';
import type { ResultFile } from './result-file.ts';

const MARKER = 'quorum-call-result';

/** A result for a message or a text box. It is packed, because those change quotation marks and wrap lines. */
export function resultText(file: ResultFile): string {
  return `${MARKER}:${packJson(file)}.`;
}

/** Every result in a text, which may be a web page or a quoted mail. Each is unpacked when it is asked for. */
export function* resultsInText(text: string, bytesMax: number): Generator<Unpacked> {
  if (!text.includes(MARKER)) return;
  const plain = text.replace(/<\/?[a-z][^<>]*>|&(?:nbsp|gt|shy);|=?\r?\n[ >]*|\p{Cf}/giu, '');
  for (const packed of plain.split(`${MARKER}:`).slice(1))
    yield unpackJson(packed.replaceAll('—', '--'), bytesMax);
}
