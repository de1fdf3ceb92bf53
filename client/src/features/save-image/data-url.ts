/** The content security policy allows `data:` images and no `blob:` ones, which could also taint a canvas. */
export function dataUrlOf(blob: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result as string);
    reader.onerror = () => reject(new Error('Could not read a file', { cause: reader.error }));
    reader.readAsDataURL(blob);
  });
}
