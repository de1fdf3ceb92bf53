import type fs from 'node:fs/promises';
import type { LogFile } from './file-log.ts';

/** The file system calls that the store uses. Tests substitute an implementation that injects faults. */
export type Disk = Pick<
  typeof fs,
  'readFile' | 'rename' | 'rm' | 'rmdir' | 'readdir' | 'stat' | 'statfs' | 'mkdir' | 'utimes'
> & {
  open(
    file: string,
    flags: string,
  ): Promise<LogFile & Pick<fs.FileHandle, 'read' | 'sync' | 'stat' | 'createReadStream'>>;
};
