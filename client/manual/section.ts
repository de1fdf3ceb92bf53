/** What stands under one heading of the manual. */
export type Section = {
  /** From the manual's top folder, with the heading's anchor. */
  readonly address: string;
  readonly page: string;
  /** Empty for the text under the page's title. */
  readonly heading: string;
  /** Further words for its subject, which are searched but not shown. */
  readonly keywords: string;
  /** A line for each paragraph, list item or table row. */
  readonly text: string;
};
