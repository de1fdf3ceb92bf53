/** The tabs that show the analysis. */
export type AnalysisTab = 'judge' | 'what-if' | 'compare' | 'report';

/** The panels of the player's sidebar. */
export type Tab = 'story' | 'moments' | 'operations' | AnalysisTab;

export function isAnalysisTab(tab: Tab): tab is AnalysisTab {
  return tab !== 'story' && tab !== 'moments' && tab !== 'operations';
}
