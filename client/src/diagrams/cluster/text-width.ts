/** In em, without a layout. Chinese characters are square. */
export function estimatedWidth(text: string): number {
  return 0.56 * text.length + 0.5 * (text.match(/\p{Script=Han}/gu)?.length ?? 0);
}
