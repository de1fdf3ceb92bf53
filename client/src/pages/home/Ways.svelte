<script lang="ts">
  import FlaskConical from '@lucide/svelte/icons/flask-conical';
  import Presentation from '@lucide/svelte/icons/presentation';
  import Scissors from '@lucide/svelte/icons/scissors';
  import Smartphone from '@lucide/svelte/icons/smartphone';
  import { freePlayLink, soloLink } from '../../features/lesson-picker/links.ts';
  import { isStaticSite } from '../../ui/site.ts';
  import Button from '../../ui/Button.svelte';
  import { pathOf } from '../../ui/router.ts';
  import CodeForm from './CodeForm.svelte';
  import LiveClass from './LiveClass.svelte';
  import { home as t } from './words.ts';

  /** The ways on: run a live class, join one, teach a lesson, try it alone. */
  const FLAGSHIP = '31-box-office';

  function showLessons(): void {
    const heading = document.getElementById('lessons');
    heading?.scrollIntoView();
    heading?.focus();
  }
</script>

<div class="ways">
  {#if !isStaticSite}
    <section class="card wide">
      <h2><Scissors aria-hidden="true" /> {t.live}</h2>
      <p>{t.liveText}</p>
      <LiveClass />
    </section>
    <section class="card wide join">
      <h2><Smartphone aria-hidden="true" /> {t.joinLink}</h2>
      <CodeForm />
    </section>
    <section class="card">
      <h2><Presentation aria-hidden="true" /> {t.teach}</h2>
      <p>{t.teachText}</p>
      <div class="buttons">
        <Button href={pathOf({ name: 'lesson', id: FLAGSHIP })}>{t.flagship}</Button><Button
          onclick={showLessons}>{t.choose}</Button
        >
      </div>
    </section>
  {/if}
  <section class="card">
    <h2><FlaskConical aria-hidden="true" /> {t.alone}</h2>
    <p>{t.aloneText}</p>
    <div class="buttons">
      <Button href={soloLink(FLAGSHIP)}>{t.aloneLesson}</Button>
      <Button href={freePlayLink()}>{t.aloneFree}</Button>
    </div>
  </section>
  {#if isStaticSite}
    <section class="card">
      <h2><Presentation aria-hidden="true" /> {t.noServer}</h2>
      <p>{t.noServerText}</p>
    </section>
  {/if}
</div>

<style>
  .ways {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }
  section {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
  }
  h2 {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    font-size: var(--text-l);
  }
  h2 :global(svg) {
    flex: none;
    color: var(--accent);
  }
  p {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    margin-top: auto;
  }
  .buttons > :global(.button) {
    flex-grow: 1;
    padding: 0 var(--space-3);
  }
  @media (min-width: 36rem) {
    .wide {
      grid-column: 1 / -1;
    }
    .join {
      display: grid;
      grid-template-columns: 2fr 3fr;
    }
    .ways {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
</style>
