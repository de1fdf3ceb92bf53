/** The oldest browsers that the pages are built for. */
export const BROWSERS = ['chrome107', 'firefox104', 'safari16'];
