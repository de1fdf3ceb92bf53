import { teamName } from '#shared/classroom/teams.ts';

const TEAMS_NAMED_MAX = 6;

export const trialWords = {
  option: 'Option',
  votes: 'Votes',
  teams: 'Teams',
  teamList: (teams: readonly number[]): string =>
    teams.length > TEAMS_NAMED_MAX
      ? `${teams.length} teams`
      : teams.map((team) => teamName(team + 1)).join(', '),
  team: (team: number): string =>
    `Your team is the ${teamName(team + 1)}. Its most popular choice is played.`,
  untried: 'Not chosen',
  chose: (team: number | null): string =>
    team === null ? 'You chose' : `Your team, the ${teamName(team + 1)}, chose`,
  noTeamChoice: 'Nobody in your team answered, so nothing was tried.',
  pictured: (label: string): string => `The run of “${label}”:`,
};
