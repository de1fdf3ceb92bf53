/** Black or white, whichever can be read on a colour such as `#0e9384` or `var(--group-a)`. */
export function inkOn(fill: string): string {
  if (fill.startsWith('var(')) return fill.replace(')', '-on)');
  const [red = 0, green = 0, blue = 0] = [1, 3, 5].map(
    (at) => ((parseInt(fill.slice(at, at + 2), 16) / 255 + 0.055) / 1.055) ** 2.4,
  );
  // Up to this luminance, white has a contrast of 4.5.
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue > 0.183 ? '#000000' : '#ffffff';
}
