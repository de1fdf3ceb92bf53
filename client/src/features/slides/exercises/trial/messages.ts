import { defineMessages } from '#shared/text/define-messages.ts';

/** The exercise in which a student or a team chooses an option, which is then tried. */
export const t = defineMessages({
  option: 'Option',
  votes: 'Votes',
  teams: 'Teams',
  teamCount: '{count} teams',
  team: 'Your team is the {team}. Its most popular choice is played.',
  untried: 'Not chosen',
  chose: 'You chose: <b>{option}</b>',
  teamChose: 'Your team, the {team}, chose: <b>{option}</b>',
  noTeamChoice: 'Nobody in your team answered, so nothing was tried.',
  pictured: 'The run of “{label}”:',
});
