import { readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';

const TEXT = /\.(js|jsonl?|css|svg|wasm)$/;
/** Below this, the headers of a compressed answer take up what it saves. */
const MIN_BYTES = 200;

/**
 * Writes compressed copies beside the pages' text files, so that the server has no work with them. Only the assets get
 * Brotli too: the earlier engines and the report's script are large, and few visitors load them.
 */
export async function compressPages(folder: string): Promise<void> {
  const files = (await readdir(folder, { recursive: true })).filter((file) => TEXT.test(file));
  await Promise.all(files.map((file) => compress(path.join(folder, file), path.dirname(file) === 'assets')));
}

async function compress(file: string, withBrotli: boolean): Promise<void> {
  const content = await readFile(file);
  if (content.length < MIN_BYTES) return;
  await writeFile(`${file}.gz`, await promisify(gzip)(content, { level: withBrotli ? 9 : 6 }));
  if (!withBrotli) return;
  // Higher qualities save up to a tenth more, but take many times as long, and the first start waits for it.
  const params = { [constants.BROTLI_PARAM_QUALITY]: 7, [constants.BROTLI_PARAM_SIZE_HINT]: content.length };
  await writeFile(`${file}.br`, await promisify(brotliCompress)(content, { params }));
}
