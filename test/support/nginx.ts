import { writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { find, NGINX } from '#scripts/test-tools.ts';
import { temporaryFolder } from './app.ts';
import { runProxy } from './proxy-process.ts';
import { freePort } from './redis-process.ts';

/** A real nginx with these directives in its only location. It ends with its test. Resolves to its URL. */
export async function runNginx(directives: string): Promise<string> {
  const port = await freePort();
  const folder = await temporaryFolder();
  const file = path.join(folder, 'nginx.conf');
  // Everything but the server block only keeps nginx in one process and in its own folder.
  const temporaryPaths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (name) => `${name}_temp_path ${name};`,
  );
  await writeFile(
    file,
    `daemon off;
master_process off;
user ${os.userInfo().username};
pid nginx.pid;
events {}
http {
  access_log off;
  ${temporaryPaths.join('\n  ')}
  server {
    listen 127.0.0.1:${port};
    location / { ${directives} }
  }
}
`,
  );
  const program = process.env['NGINX_BINARY'] ?? find(NGINX, process) ?? 'nginx';
  return runProxy(program, ['-p', folder, '-c', file, '-e', 'stderr'], port);
}
