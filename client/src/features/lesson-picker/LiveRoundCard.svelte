<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { LiveRound } from '#shared/lessons/courses.ts';
  import { LIVE_ROUND_TITLES } from '#shared/lessons/english/courses.ts';
  import Button from '../../ui/Button.svelte';
  import { serverPath } from '../../ui/server-path.ts';
  import CourseCard from './CourseCard.svelte';
  import { soloLink } from './links.ts';
  import { lessonsWords as t } from './words.ts';

  type Props = {
    readonly round: LiveRound;
    readonly isGiven: boolean;
    readonly hasLinks: boolean;
    /** Null where no class can be opened. */
    readonly onteach: (() => void) | null;
    /** Progress or a refusal. */
    readonly children: Snippet;
  };
  let { round, isGiven, hasLinks, onteach, children }: Props = $props();

  /** Each round's page in the manual, and what its sides show: a house and a heart, two crowns, two values, or a bag each. */
  const BAG = [' ### ', ' # # ', '#####', '#####', '#####'];
  const CROWN = ['     ', '# # #', '#####', '#####', '#####'];
  const ROUNDS = {
    'live-class': {
      page: 'live-class',
      sides: [
        ['  #  ', ' ### ', '#####', ' # # ', ' # # '],
        [' # # ', '#####', '#####', ' ### ', '  #  '],
      ],
    },
    'live-regions': { page: 'three-regions', sides: [CROWN, CROWN] },
    'live-reads': {
      page: 'reads',
      sides: [
        ['  #  ', ' ##  ', '  #  ', '  #  ', ' ### '],
        [' ### ', '   # ', ' ### ', ' #   ', ' ### '],
      ],
    },
    'live-shop': { page: 'shop', sides: [BAG, BAG] },
  };
  const { page, sides } = $derived(ROUNDS[round.id]);
  const { about, concepts } = $derived(t.rounds[round.id]);
  const title = $derived(LIVE_ROUND_TITLES[round.id]);
  const details = $derived(t.needs(round.minutes, about) + (isGiven ? ` · ${t.given}` : ''));
</script>

<CourseCard {title} {details} {concepts}>
  {#snippet picture()}
    <div class="sketch" aria-hidden="true">
      {#each sides as rows, index (index)}
        {#if index > 0}<svg viewBox="0 0 20 60"><path d="M13 2L6 16L14 30L6 44L12 58" /></svg>{/if}
        <div class="cells" data-group={index === 0 ? 'a' : 'b'}>
          {#each rows.join('').split('') as cell, place (place)}<i class={{ painted: cell === '#' }}
            ></i>{/each}
        </div>
      {/each}
    </div>
  {/snippet}
  {#if onteach !== null}
    <Button size="s" aria-label={t.action(title, t.teach)} onclick={onteach}>{t.teach}</Button>
  {/if}
  {#if hasLinks}
    <Button size="s" href={soloLink(round.id)} aria-label={t.action(title, t.tryAlone)}>{t.tryAlone}</Button>
  {/if}
  <a href={serverPath(`/manual/teaching/${page}.html`)} target={hasLinks ? undefined : '_blank'}
    >{t.teachingPlan}</a
  >
  {@render children()}
</CourseCard>

<style>
  .sketch {
    display: flex;
    align-items: center;
    justify-content: center;
    height: 7rem;
    background: var(--sunken);
  }
  .cells {
    display: grid;
    grid-template: repeat(5, 13px) / repeat(5, 13px);
    gap: 2px;
    padding: 6px;
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--surface);
  }
  .painted {
    background: var(--group);
  }
  [data-group='a'] .painted {
    border-radius: 50%;
  }
  svg {
    width: 28px;
    height: 84px;
    fill: none;
    stroke: var(--fail);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
