/** Whether an address leads every machine to itself. */
export function isLoopback(url: string): boolean {
  return /^(localhost|.*\.localhost|127\.[\d.]*|::1|0\.0\.0\.0|::)$/.test(hostOf(url));
}

export function hostOf(url: string): string {
  return new URL(url).hostname.replace(/^\[|\]$/g, '');
}
