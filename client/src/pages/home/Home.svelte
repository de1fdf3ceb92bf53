<script lang="ts">
  import { lessonsWords } from '../../features/lesson-picker/words.ts';
  import { t as common } from '../../text/messages.ts';
  import { PRODUCT_NAME } from '../../text/product.ts';
  import { isStaticSite } from '../../ui/site.ts';
  import Page from '../../ui/Page.svelte';
  import { pathOf } from '../../ui/router.ts';
  import { serverPath } from '../../ui/server-path.ts';
  import ThemeSwitch from '../../ui/ThemeSwitch.svelte';
  import Lessons from './Lessons.svelte';
  import Recent from './Recent.svelte';
  import Ways from './Ways.svelte';
  import { demoWords, home as t } from './words.ts';

  /** The start page. The simulator loads after the rest, so that a student can type a code at once. */
  const demo = import('./Demo.svelte');
</script>

<Page title={PRODUCT_NAME} wide>
  {#snippet links()}
    <nav aria-label={t.pages}>
      {#if !isStaticSite}<a class="join" href={pathOf({ name: 'join', code: null })}>{t.joinLink}</a>{/if}
      <a href={serverPath('/manual/teaching/first-class.html')}>{t.guide}</a>
      <a class="editor" href={pathOf({ name: 'editor', id: null })}>{t.editor}</a>
      <a class="editor" href={pathOf({ name: 'challenge', id: null })}>{t.challenges}</a>
    </nav>
  {/snippet}
  <div class="home">
    <div class="hero">
      <div class="lead">
        <h1>{t.lead}</h1>
        <p>{t.text}</p>
        <p class="facts">{t.facts}</p>
      </div>
      <section class="card demo" aria-label={demoWords.title}>
        {#await demo}
          <p>{common('loading')}</p>
        {:then { default: Demo }}
          <Demo />
        {:catch}
          <p>{demoWords.failed}</p>
        {/await}
      </section>
      <Ways />
    </div>
    {#if !isStaticSite}<Recent />{/if}
    <Lessons />
    <footer>
      <nav aria-label={t.more}>
        <a href={pathOf({ name: 'editor', id: null })}>{t.write}</a>
        <a href={pathOf({ name: 'challenge', id: null })}>{t.challenges}</a>
        <a href={pathOf({ name: 'interview', code: null })}>{lessonsWords.interview}</a>
        {#if !isStaticSite}<a href={pathOf({ name: 'recordings' })}>{t.recordings}</a>{/if}
        <a href={pathOf({ name: 'replay', id: null })}>{t.replay}</a>
        {#if !isStaticSite}<a href={pathOf({ name: 'check' })}>{t.check}</a>{/if}
      </nav>
      <ThemeSwitch />
    </footer>
  </div>
</Page>

<style>
  .home,
  .hero {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-5);
  }
  .lead {
    display: grid;
    gap: var(--space-3);
  }
  h1 {
    font-size: var(--text-3xl);
    font-weight: 820;
    line-height: 1.05;
    letter-spacing: -0.035em;
  }
  .lead p {
    color: var(--ink-soft);
  }
  .facts {
    display: none;
  }
  .demo {
    min-height: 23.5rem;
    box-shadow: var(--shadow);
  }
  nav,
  footer {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
  }
  nav a {
    display: inline-flex;
    align-items: center;
    min-height: var(--target);
    font-size: var(--text-s);
    font-weight: 600;
  }
  footer {
    align-items: end;
    justify-content: space-between;
    padding-top: var(--space-4);
    border-top: 1px solid var(--line);
  }
  @media (max-width: 24rem) {
    nav .editor {
      display: none;
    }
    /* Keeps the demonstration on the first screen. */
    .hero {
      gap: var(--space-3);
    }
    .lead p {
      font-size: var(--text-s);
    }
  }
  /* Every way in is on a laptop's first screen. */
  @media (min-width: 62rem) {
    .hero {
      grid-template: auto 1fr / minmax(0, 1fr) 38rem;
      grid-auto-flow: column;
      align-items: start;
      gap: var(--space-3) var(--space-5);
    }
    .hero > :global(.ways) {
      grid-row: span 2;
    }
    h1 {
      font-size: 2rem;
    }
    .lead .facts {
      display: block;
      font-size: var(--text-s);
    }
    /* The code field is in view. */
    nav .join {
      display: none;
    }
  }
</style>
