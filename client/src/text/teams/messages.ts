import { defineMessages } from '#shared/text/define-messages.ts';

/** The names of teams. Each needs a first character of its own, which marks the team on a plot. */
export const t = defineMessages({
  names:
    'Ants Bears Cats Ducks Eagles Foxes Goats Hares Ibises Jays Koalas Lions Moles Newts Owls Pandas Quails Ravens Seals Tigers',
});
