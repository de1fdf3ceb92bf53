<script lang="ts">
  import { builtInPlan } from '#shared/plans/built-in-plans.ts';
  import { planMinutes } from '#shared/plans/minutes.ts';
  import BoardThumbnail from '#client/src/features/lesson-picker/BoardThumbnail.svelte';
  import {
    meetingPlanLink,
    meetingRehearsalLink,
    PLAN_PAGES,
  } from '#client/src/features/lesson-picker/meeting-links.ts';
  import { pathOf } from '#client/src/ui/router.ts';
  import { isStaticSite } from '#client/src/ui/site.ts';
  import { ClassStarter } from '#client/src/features/start-class/class-starter.svelte.ts';
  import { t } from './messages.ts';

  /** Three built-in plans, by how much time a teacher has. Three meetings begin with the first. */
  const CHOICES = [
    { id: 'demo', board: 'canvas', link: 'plan' },
    { id: 'lecture', board: 'shop', link: 'plan' },
    { id: 'class-1', board: 'reads', link: 'plans' },
  ] as const;

  const starter = new ClassStarter();
</script>

<section class="v-stack contained gap-1" aria-labelledby="time">
  <div class="heading">
    <h2 id="time" class="text-l">{t('time')}</h2>
    <a href={meetingPlanLink(PLAN_PAGES.new)}>{t('makePlan')}</a>
    <a href={pathOf({ name: 'lessons' })}>{t('allPlans')}</a>
  </div>
  {#if starter.failure !== null}
    <p class="text-fail text-strong break-anywhere" role="alert">{starter.failure}</p>
  {/if}
  <ol class="v-stack gap-4">
    {#each CHOICES as { id, board, link } (id)}
      {const plan = $derived(builtInPlan(id))}
      {const minutes = $derived(planMinutes(plan))}
      {const title = $derived(t(`time.${id}`, { minutes }))}
      <li class="card">
        <div class="board"><BoardThumbnail {board} /></div>
        <div class="about">
          <h3 class="text-l">{title}</h3>
          <p class="text-s text-soft">{t(`about.${id}`, { minutes })}</p>
          <div class="actions">
            {#if isStaticSite}
              <a href={meetingRehearsalLink(id)} aria-label={t('action', { title, action: t('rehearse') })}>
                {t('rehearse')}
              </a>
            {:else}
              <button
                type="button"
                aria-label={t('action', { title, action: t('start') })}
                aria-disabled={starter.isOpening}
                onclick={() => void starter.teach(plan)}
              >
                {t('start')}
              </button>
            {/if}
            <a href={meetingPlanLink(id)} aria-label={t('action', { title, action: t(link) })}>{t(link)}</a>
          </div>
        </div>
      </li>
    {/each}
  </ol>
</section>

<style>
  .heading,
  .actions {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-3);
  }
  .heading {
    column-gap: var(--space-5);
  }
  h2 {
    margin-inline-end: auto;
  }
  ol {
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 19rem), 1fr));
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--space-4);
    padding-block: var(--space-3);
  }
  .board {
    flex: 0 0 27%;
    max-width: 7.5rem;
  }
  .about {
    display: flex;
    flex-direction: column;
    align-self: stretch;
    min-width: 0;
  }
  .actions {
    margin-block: auto calc(-1 * var(--space-2));
  }
  a,
  button {
    display: inline-flex;
    align-items: center;
    min-width: var(--target);
    min-height: var(--target);
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-size: var(--text-s);
    font-weight: 650;
    text-decoration: none;
  }
  a:hover,
  button:hover {
    text-decoration: underline;
  }
</style>
