import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { readConfig } from '#server/config.ts';

const compose = readFileSync(path.join(import.meta.dirname, '../../docker-compose.yml'), 'utf8');

/** These describe the inside of the container. */
const FIXED = ['PORT', 'HOST', 'DATA_DIR'];

test('docker-compose.yml passes every setting to both kinds of server', () => {
  const settings = new Set<string>();
  readConfig(new Proxy({}, { get: (_, name: string) => void settings.add(name) }));
  expect([...settings]).toContain('RETENTION_DAYS');

  const shared = /^x-settings: &settings\n((?: .*\n)+)/m.exec(compose)[1];
  const expected = [...settings]
    .filter((name) => !FIXED.includes(name))
    .map((name) => `${name}: \${${name}:-}`);
  expect(shared.trim().split(/\n */).sort()).toEqual(expected.sort());

  const service = (name) => new RegExp(`^  ${name}:\\n(?:    .*\\n)+`, 'm').exec(compose)[0];
  expect(service('app')).toContain('environment: *settings');
  expect(service('server')).toContain('<<: *settings');
  for (const name of ['app', 'balancer']) expect(service(name)).toContain('${PORT:-3000}:3000');
});
