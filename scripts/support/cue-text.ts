import type { Cue } from '#shared/wire/classroom.ts';
import type { SlideCue } from '#shared/wire/slides.ts';

/** A record, so that a new kind of cue does not compile until it is described. */
const CUE_KINDS: Readonly<Record<Cue['kind'], string>> = {
  act: 'Ends the current clusters and starts the next act with the same students, with a cluster for each of `forms`. With `grow`, the forms are repeated until every student has a node. With `spread`, students are spread over the groups if keeping their nodes would leave one group empty and another with several.',
  'ready-setup':
    'Like `act`, with a ready set-up in a cluster that the server sizes for the class. The canvas’s set-ups take `groups`; the default is two. Above 100 students, it has five hubs, or with more groups one for each. With `lobby`, it waits in the lobby, as a class’s first act does.',
  groups:
    'Starts the next act with the same system, settings and students, divided evenly into `count` groups. Two groups are a minority and a majority. A canvas stays in its lobby or warm-up. It has no effect if there are that many groups already, and is refused in a lesson, in the reads round and the shop, and between a cut and its reveal.',
  'skip-wait':
    'In the phase `catch-up` of any board, runs simulated time up to ten times as fast until `reveal` is possible, for at most 30 simulated seconds. It is acknowledged at once, and has no effect if nothing is left to wait for. Refused while time is paused.',
  'slow-motion':
    'After a reveal, plays one of the round’s requests on the wall, in at most seven steps. That takes under 40 seconds, unless `slow-motion-pace` slows it down. `request` is an operation’s ID. With `key` it is that key’s most telling request, and with neither the round’s most typical harm. It is acknowledged once the replay is done, and changes no phase. Refused before the reveal, and for a request that the round does not have.',
  'slow-motion-step':
    'Goes to a step of the slow motion, counted from 0, and stops it from playing on by itself, unless `isPlaying` is true. With null, the wall returns to the result.',
  'slow-motion-pace':
    'Sets how many milliseconds each step of the slow motion lasts while it plays, instead of 5,500. A console sends it once, with the time that the steps take to read in the class’s language. Refused unless `request` is the one on the wall.',
  overflow:
    'Sets what happens to a student who finds no free node: they are refused (`refuse`), share a node (`share`) or get a new cluster (`grow`).',
  ask: 'Puts a poll or a goal on every screen. It replaces an earlier poll, but only covers a lesson’s question. With `interrupts`, it also only covers a round’s prediction or vote, which `dismiss` brings back. `key` is the right choice’s index, or the right number, of a poll that no run grades: `reveal` then marks the answers. `expected` alone marks nothing.',
  'ask-case':
    'Puts a [practice case](../teaching/practice.md#in-class) on every screen, as the event `case`. It covers whatever is there, like `ask` with `interrupts`. Without `case`, the server draws one that the class has not had lately. `close`, `again` and `dismiss` work as for a poll, and `reveal` marks the answers.',
  'ask-again':
    'Repeats the graded question of this number as a poll that covers whatever is there. `reveal` shows its answer, and no mark changes. Refused for a goal, an exercise, a case, and a question whose answer differed between clusters.',
  again:
    'Opens a second vote on the current question, which must be closed and not yet revealed. Refused for a lesson’s question once the class has moved past it.',
  close:
    'Stops accepting answers to the current question. A fault from the instructor also closes polls and predictions.',
  reveal: 'Closes the current question and shows everybody the counts.',
  grade:
    'Reveals the current question and marks the answers. A poll is graded by each cluster’s own run. With `scope: "fault"`, only the current or next fault counts, and the grade is final. The guide’s questions, which have a `topic`, are graded without this cue; it is refused until the run has answered them.',
  dismiss:
    'Closes the current question and takes it off the screens. Dismissing a poll uncovers the lesson’s question.',
  point:
    'For clients that follow the `lesson` event: moves the lesson to this point, counted from 0. While a point is playing, it has bots play the pending cards instead.',
  slide: 'Controls the lesson; see the moves below.',
  'what-if':
    'Has walls and consoles cover the slide with a copy of their cluster after `steps`; null uncovers it. Nothing is recorded or stored, and the next slide ends it. `act` and `from` are as for `slide`.',
  'lesson-language':
    'Changes the [language](../teaching/languages.md) of a lesson that is still in its lobby, to one that `lesson-languages` offers. The act, its clusters and its seats stay. If the wall and console have that language, it also becomes theirs. Refused with the reason `stale-press` once the lesson has started, or if `act` is not the current one.',
  'decision-limit':
    'Sets the time for a decision by hand, for the rest of the class and for open decisions. Null removes the limit, for a lesson’s cards too.',
  canvas:
    'Leads the shared canvas. `clear` begins a blank picture, which also ends the lobby, and `predict` one with a prediction. A cut opens painting and the heal closes it; `reveal` is refused while the copies catch up. After `add-rival`, bots wait in each partition for a student’s first stroke, and then one on another side paints the same cell. In `drop-out`, which needs etcd, students switch their own nodes, and `switch-bot-off` and `switch-bot-on` switch one bot. `merge` pairs the painters of disputed cells. `vote-rule` asks the class for a rule, and `auto-merge` applies it to the rest; without a vote, the first painter wins. `hide-names` shows rivals only each other’s nodes. After `compare`, `vote-seats` and `vote-drawing` ask which system the class would use. `picture` is the number of the current picture.',
  round:
    'Leads a round on any other board. A cut starts the phase `paint` and the heal `catch-up`; every other phase is started by the move of its name, if the board has it. `reveal` is refused while the copies catch up. It also ends a `warm-up` whose round has `hadCrash`, as on the canvas, or `hadSlowLink`; if the round is then in `catch-up`, send it again. Going back to an earlier phase begins the next round. An object is a move that the board defines. `act` and `round` are those of the `round` event.',
  'look-back':
    'Shows one of the `earlier` steps of the `steps` event on the wall, as it was when it ended; null returns to the present. It changes nothing, and phones stay in the present. The wall returns by itself when the network changes, the round moves on, another activity starts or the server restarts. It is acknowledged once the replay is done.',
  'try-what-if':
    'After a reveal, plays one of the `offered` [what-ifs](../teaching/what-if.md) of the `what-ifs` event. It starts the next act, in which everybody keeps their node, and the canvas’s prediction earns no marks. In Three regions, `again` repeats the task in the same act. It has no effect if `act` is over.',
  'end-what-if':
    'Leaves a what-if at any step, and starts the next act, which has the earlier round’s nodes and groups and opens at that round’s result. It has no effect if `act` is over, and is refused unless `what-ifs` has `canReturn`.',
  'saved-notice':
    'Has the wall say that the class is saved, and how to come back. The notice is not stored, and ends at the next cue, command or lesson, or when a console connects.',
  'start-merge':
    'Asks a cluster’s students to propose a merge of `key`. With `lost`, the wall shows instead which of those values the system confirmed and then discarded. Closes an open poll, dismisses a revealed or graded one, and ends a challenge.',
  'end-merge': 'Writes the class’s choice, the students’ own proposals, or nothing.',
  'extra-time': 'Gives one student four times as long for each decision and card, or takes that back.',
  'mark-answers':
    'Closes and grades these questions of the `unmarked` event, by number, without moving the lesson. Other numbers are ignored.',
  'accept-address':
    'Acknowledges an `address-change`, and frees the seats of the students who are offline. They keep their marks.',
  'skip-decisions': 'Lets the system’s own rule make the decisions that are open.',
  challenge:
    'Sets a [programming challenge](challenges.md#in-class) and the nodes that its partition cuts off, and dismisses any poll. A change empties the plot. Null ends it, as does the next act. Refused in a lesson.',
  'challenge-run':
    'Has walls and consoles play the run behind a point of the plot: one `step`, counted from 0, or all. A null `run` returns to the plot.',
  motion: 'Stops or restarts all animations on the wall, on every board.',
  language:
    'Sets the [language](../teaching/languages.md) of the wall and console. Each phone has its own, and a lesson keeps its own.',
  podium:
    'Shows or hides the podium on the wall’s ending screen. It is the only cue accepted after the class has ended.',
  wall: 'Chooses up to two clusters for the wall to show large. An empty list shows all of them.',
};

const SLIDE_MOVES: Readonly<Record<SlideCue['move'], string>> = {
  next: 'Shows the next slide. While a scene is playing, it only resumes paused clusters. At a fork it closes the vote and plays the option that leads. With `branch`, at a fork or in one of its branches, it plays that option instead, counted from 0.',
  back: 'Shows the previous slide, without changing the clusters.',
  'skip-cards': 'Has bots play the pending cards and make the open decisions.',
  'step-forward':
    'Plays the next step of the slide’s motion and holds it. After the last step comes the first.',
  'step-back': 'The same for the previous step.',
  'play-again': 'Plays the motion of the slide again on every screen. Nothing runs again in the clusters.',
  'vote-again': 'Opens a second vote on the lesson’s current question.',
  restart:
    'Starts the lesson again in new clusters. It keeps its language, unless the field `language` names another one that it has.',
  'free-play': 'Leaves the lesson for free play, in new clusters of the same system.',
};

/** The part of docs/reference/wire.md that describes each kind of cue. */
export function cueText(): string {
  return [
    table('kind', CUE_KINDS),
    'A `slide` cue is acknowledged but ignored unless `act` is the current act. `next`, `back` and `skip-cards` are ' +
      'also ignored unless `from` is the slide on the wall, so a repeated or late press has no effect.',
    table('move', SLIDE_MOVES),
  ].join('\n\n');
}

function table(field: string, effects: Readonly<Record<string, string>>): string {
  const rows = Object.entries(effects).map(([name, effect]) => `| \`${name}\` | ${effect} |`);
  return [`| \`${field}\` | Effect |`, '|---|---|', ...rows].join('\n');
}
