/** A list whose things are loaded one by one, by their ids (scripts/support/loaders.ts). */
declare module '*?loaders' {
  const loaders: Readonly<Record<string, (() => Promise<unknown>) | undefined>>;
  export default loaders;
}
