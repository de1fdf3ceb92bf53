<script lang="ts">
  import { currentLanguage } from '#shared/text/catalogue.ts';
  import { t } from './messages.ts';
  import { fetchClassQuietly } from '../../net/classes.ts';
  import { pathOf } from '../../ui/router.ts';
  import { forgetClassroom, recentClassrooms } from '../../features/lesson-picker/recent.ts';
  import Icon from '../../ui/Icon.svelte';
  import { x } from '../../ui/icons.ts';
  import LessonText from '../../ui/LessonText.svelte';

  /** The classes that were opened here: the way back to a console. */
  let list = $state.raw(recentClassrooms());
  const dates = $derived(
    new Intl.DateTimeFormat(currentLanguage(), { dateStyle: 'medium', timeStyle: 'short' }),
  );

  /** The name that the teacher gave the class. It is on the server, because any device can change it. */
  async function nameOf(id: string | undefined): Promise<string | null> {
    return id === undefined
      ? null
      : fetchClassQuietly(id).then(
          ({ name }) => name,
          () => null,
        );
  }

  function forget(code: string): void {
    forgetClassroom(code);
    list = recentClassrooms();
  }
</script>

{#if list.length > 0}
  <section aria-labelledby="recent-title">
    <h2 class="text-l" id="recent-title">{t('recent')}</h2>
    <ul>
      {#each list as { id, code, title, openedAt } (code)}
        <li>
          <a href={pathOf({ name: 'console', code })}>
            <b class="break-anywhere"
              >{#await nameOf(id)}<LessonText text={title} inline />{:then name}<LessonText
                  text={name ?? title}
                  inline
                />{/await}</b
            >
            <span class="text-s text-soft">
              <span translate="no" class="mono">{code}</span> · {t('opened', {
                when: dates.format(openedAt),
              })}
            </span>
          </a>
          <button
            class="centered text-soft"
            type="button"
            aria-label={t('forget', { code })}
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
  section {
    margin-top: var(--space-4);
  }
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
