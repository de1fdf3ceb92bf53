<script lang="ts">
  import { LOCALE } from '../../text/format.ts';
  import { home as t } from './words.ts';
  import { pathOf } from '../../ui/router.ts';
  import { forgetClassroom, recentClassrooms } from '../../features/lesson-picker/recent.ts';
  import Icon from '../../ui/Icon.svelte';
  import { x } from '../../ui/icons.ts';

  /** The classrooms that were opened here: the way back to a console. */
  let list = $state.raw(recentClassrooms());
  const dates = new Intl.DateTimeFormat(LOCALE, { dateStyle: 'medium', timeStyle: 'short' });

  function forget(code: string): void {
    forgetClassroom(code);
    list = recentClassrooms();
  }
</script>

{#if list.length > 0}
  <section aria-labelledby="recent-title">
    <h2 class="eyebrow" id="recent-title">{t.recent}</h2>
    <ul>
      {#each list as { code, title, openedAt } (code)}
        <li>
          <a href={pathOf({ name: 'console', code })}>
            <b translate="no" class="mono">{code}</b>
            <span class="text-s text-soft">{title}, {t.recentOpened(dates.format(openedAt))}</span>
          </a>
          <button
            class="centered text-soft"
            type="button"
            aria-label="{t.forget}: {code}"
            onclick={() => forget(code)}
          >
            <Icon path={x} size={18} />
          </button>
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  li {
    display: flex;
    align-items: center;
    border-bottom: 1px solid var(--line);
  }
  a {
    flex: 1;
    display: grid;
    padding: var(--space-2) 0;
    color: var(--ink);
    text-decoration: none;
  }
  a:hover b {
    text-decoration: underline;
  }
  button {
    width: var(--target);
    height: var(--target);
    border: 0;
    background: none;
  }
</style>
