import { createHash, randomUUID } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { TASKS } from '../../server/jobs/tasks/index.ts';
import { currentEngine } from '../../shared/engine/engines.ts';

/*
 * Importing this makes the servers inside a test run rehearse and cast each lesson once between them. Both jobs are
 * pure. The folder is deleted after the run, so no result outlives the code that computed it.
 */

const folder = process.env['TEST_RUN_FOLDER'];

function cached<Input, Output>(task: (input: Input) => Output): (input: Input) => Output {
  return (input) => {
    const key = JSON.stringify([task.name, currentEngine.number, input]);
    const file = path.join(folder, createHash('sha256').update(key).digest('hex'));
    if (!existsSync(file)) {
      // Another worker must not read half a file.
      const temporary = path.join(folder, randomUUID());
      writeFileSync(temporary, serialize(task(input)));
      renameSync(temporary, file);
    }
    return deserialize(readFileSync(file));
  };
}

if (folder !== undefined) {
  TASKS.rehearseLesson = cached(TASKS.rehearseLesson);
  TASKS.castSinglePlayer = cached(TASKS.castSinglePlayer);
}
