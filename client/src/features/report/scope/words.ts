/** A longer list is counted instead. */
const LISTED_MAX = 6;

export const scopeWords = {
  period: 'Day',
  allDays: (days: number): string => `All ${days} days`,
  week: (monday: string): string => `The week of ${monday}`,
  part: 'Round or lesson',
  allParts: 'All of them',
  liveClass: 'The live class (all its rounds)',
  ownQuestions: 'Your own questions',
  freePlay: (system?: string, workload?: string): string =>
    system === undefined ? 'Free play' : `Free play (${system}, ${workload})`,
  loading: 'Loading the marks…',
  failed: 'Couldn’t load these marks. Check the connection and try again.',
  retry: 'Try again',
  nothing: 'Nobody answered or played in this selection.',
  covers(days: readonly string[], parts: readonly string[]): string {
    const what =
      parts.length > LISTED_MAX
        ? `${parts.length} rounds and lessons`
        : parts.map((part) => `“${part}”`).join(', ');
    const dates = days.length > LISTED_MAX ? `${days[0]} to ${days.at(-1)}` : days.join('; ');
    const when = days.length > 1 ? `${days.length} days (${dates})` : dates;
    return days.length === 0 ? `Covers ${what}.` : `Covers ${when}: ${what}.`;
  },
} as const;
