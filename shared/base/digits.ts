const DIGIT = /\p{Nd}/u;

/** Replaces the digits of every script, such as `٤` and `４`, by 0 to 9. */
export function asciiDigits(text: string): string {
  return text.replace(/(?!\d)\p{Nd}/gu, (digit) => {
    // Unicode encodes each script's digits in a run from 0 to 9. Some runs are adjacent.
    const code = digit.codePointAt(0) ?? 0;
    let zero = code;
    while (DIGIT.test(String.fromCodePoint(zero - 1))) zero -= 1;
    return String((code - zero) % 10);
  });
}
