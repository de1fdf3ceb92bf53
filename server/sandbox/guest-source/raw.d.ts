/** Vite imports a file as text with this suffix. */
declare module '*.js?raw' {
  const text: string;
  export default text;
}
