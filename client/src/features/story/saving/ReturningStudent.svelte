<script lang="ts">
  import type { OwnStory } from '../../../../../shared/story/model.ts';
  import { storedSeats } from '../../../net/seat-tokens.ts';
  import { fetchOwnStory } from '../../../net/story.ts';
  import Button from '../../../ui/Button.svelte';
  import Sentence from '../../../ui/Sentence.svelte';
  import { t as storyText } from '../messages.ts';
  import { t } from './messages.ts';
  import { storyPath } from '../story-path.ts';

  /** Offers a student the last class that they joined in this browser, if the server still has it. */

  /** A code that has expired counts as a wrong guess. */
  const SEATS_TRIED = 3;

  async function findClass(): Promise<OwnStory | null> {
    for (const { code, token } of storedSeats().slice(0, SEATS_TRIED)) {
      const own = await fetchOwnStory(code, token);
      if (typeof own !== 'string' && own.parts.length > 0) return own;
    }
    return null;
  }
</script>

{#await findClass() then own}
  {#if own !== null}
    <section class="card" aria-label={storyText('myClass')}>
      <div>
        <h2><Sentence parts={t.parts('returning.title', { name: own.name })} /></h2>
        <p>{t('returning.text')}</p>
      </div>
      <Button href={storyPath(own.id)}>{t('watch')}</Button>
    </section>
  {/if}
{/await}

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-4);
    align-items: center;
    justify-content: space-between;
    border-color: var(--accent);
    background: var(--accent-tint);
  }
  h2 {
    font-size: var(--text-l);
    overflow-wrap: anywhere;
  }
</style>
