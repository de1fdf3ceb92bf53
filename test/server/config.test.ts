import { expect, test } from 'vitest';
import { ConfigError, readConfig } from '#server/config.ts';
import { retentionOf } from '#server/retention/expiry.ts';

test('without any setting the defaults hold', () => {
  expect(readConfig({})).toMatchObject({
    PORT: 3000,
    DATA_DIR: './data',
  });
  expect(readConfig({ PORT: '', LOG_LEVEL: '' })).toMatchObject({ PORT: 3000, LOG_LEVEL: 'warn' });
  expect(readConfig({ ALLOWED_ORIGINS: 'https://a.example, https://b.example/' }).ALLOWED_ORIGINS).toEqual([
    'https://a.example',
    'https://b.example',
  ]);
});

test.each([
  [{}, null, [30, 180]],
  [{ RETENTION_DAYS: '', RETENTION_MAX_DAYS: '' }, null, [30, 180]],
  [{ RETENTION_DAYS: '7' }, [7, 7], [7, 7]],
  [{ RETENTION_DAYS: '7', RETENTION_MAX_DAYS: '90' }, [7, 90], [7, 90]],
  [{ RETENTION_DAYS: '0', RETENTION_MAX_DAYS: '90' }, [0, 0], [0, 0]],
  [{ RETENTION_MAX_DAYS: '90' }, [90, 90], [30, 90]],
  [{ RETENTION_MAX_DAYS: '0' }, [30, 30], [30, 30]],
])('with %j, joined classes are kept for %j days, and others for %j', (settings, joined, unjoined) => {
  const period = (range) => range && { days: range[0], maxDays: range[1] };
  expect(retentionOf(readConfig(settings))).toEqual({ joined: period(joined), unjoined: period(unjoined) });
});

const wrong: readonly (readonly [key: string, value: string])[] = [
  ...['NaN', '64 kb', '-1', '1e3', '65536', '3000.5', ' 3000', '0x10', 'http', '٣'].map(
    (value) => ['PORT', value] as const,
  ),
  ['HOST', 'http://0.0.0.0'],
  ['HOST', 'a b'],
  ['DATA_DIR', 'redis://host:6379'],
  ['REDIS_URL', 'valkey://host:6379'],
  ['REDIS_URL', 'host:6379'],
  ['LOG_LEVEL', 'verbose'],
  ['LOG_LEVEL', 'WARN'],
  ['PUBLIC_URL', 'class.example'],
  ['PUBLIC_URL', 'ftp://class.example'],
  ['PUBLIC_URL', 'javascript:alert(1)'],
  ['PUBLIC_URL', 'https://class.example/?room=1'],
  ['PUBLIC_URL', 'https://me:secret@class.example'],
  ['ALLOWED_ORIGINS', '*'],
  ['ALLOWED_ORIGINS', 'https://ok.example,evil'],
  ['TRUSTED_PROXIES', 'true'],
  ['MAX_NODES', '0'],
  ['MAX_NODES', '1001'],
  ['MAX_CLASSROOMS', '0'],
  ['CREATE_PER_HOUR', '0'],
  ['FAILED_CODES_PER_MINUTE', 'none'],
  ['RETENTION_DAYS', '366'],
  ['RETENTION_DAYS', 'never'],
  ['PING_INTERVAL_MS', '10'],
  ['PING_TIMEOUT_MS', '10s'],
  ['AWAY_AFTER_MS', 'Infinity'],
  ['IDLE_AFTER_MS', '99999999999'],
];

test.each(wrong)('[K6] %s=%s is refused by name', (key, value) => {
  expect(() => readConfig({ [key]: value })).toThrow(ConfigError);
  expect(() => readConfig({ [key]: value })).toThrow(new RegExp(`^${key}: must be `));
});

test.each(['e:ab/secret=', 'e:12/secret', ':secret%', 'e:1#secret', 'e:1?secret'])(
  'a password that is not percent-encoded (%s) is explained and not repeated',
  (credentials) => {
    const read = () => readConfig({ REDIS_URL: `redis://${credentials}@host:6379` });
    expect(read).toThrow(/^REDIS_URL: .*Percent-encode/);
    expect(read).not.toThrow(/secret/);
  },
);
