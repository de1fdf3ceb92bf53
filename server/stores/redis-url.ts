/** Why a text is not a usable Redis URL, or null. The reason never quotes the text, which may hold a password. */
export function redisUrlFault(text: string): string | null {
  if (!/^rediss?:\/\/./.test(text))
    return 'must be a URL such as redis://HOST:6379, or rediss://HOST:6379 for TLS (also for Valkey)';
  try {
    const { username, password, hostname, pathname, search, hash } = new URL(text);
    decodeURIComponent(username + password);
    if (hostname !== '' && !(pathname + search + hash).includes('@') && /^\/?\d*$/.test(pathname))
      return null;
  } catch {
    // Reported below.
  }
  return (
    'must be a URL of the form redis://USER:PASSWORD@HOST:PORT/DATABASE. ' +
    'Percent-encode special characters in the password: / as %2F, ? as %3F, # as %23 and % as %25'
  );
}

/** Names a Redis server in messages, without its credentials. */
export function describeRedis(url: string): string {
  return `Redis at ${new URL(url).host}`;
}

/** The host name or IP address in a URL, without the brackets of an IPv6 address. */
export function hostIn(url: string): string {
  return new URL(url).hostname.replace(/^\[|\]$/g, '');
}
