/** What the judge has to say, in parts that people look for by name. */
export type JudgedTab = 'judge' | 'what-if' | 'compare' | 'report';

/** The panels of the player's sidebar. */
export type Tab = 'moments' | 'operations' | JudgedTab;

export function isJudged(tab: Tab): tab is JudgedTab {
  return tab !== 'moments' && tab !== 'operations';
}
