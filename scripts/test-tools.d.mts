/** The part of test-tools.mjs that TypeScript files use. */
type Tool = { readonly title: string; readonly variable: string };

export const BROWSER: Tool;
export const HAPROXY: Tool;
export const NGINX: Tool;
export const WEBKIT_DRIVER: Tool;
export const XVFB: Tool;
export const REDIS: Tool;
export function find(tool: Tool, machine: Pick<NodeJS.Process, 'platform' | 'env'>): string | undefined;
