<script lang="ts">
  import { LIVE_ROUNDS } from '#shared/lessons/courses.ts';
  import { liveClassLink } from '../../features/lesson-picker/links.ts';
  import { lessonsWords } from '../../features/lesson-picker/words.ts';
  import ReturningStudent from '../../features/shared-browser/ReturningStudent.svelte';
  import { t as common } from '../../text/messages.ts';
  import { PRODUCT_NAME } from '../../text/product.ts';
  import { isStaticSite } from '../../ui/site.ts';
  import Button from '../../ui/Button.svelte';
  import Page from '../../ui/Page.svelte';
  import { pathOf } from '../../ui/router.ts';
  import ThemeSwitch from '../../ui/ThemeSwitch.svelte';
  import CoursePath from './CoursePath.svelte';
  import ForStudents from './ForStudents.svelte';
  import LiveClass from './LiveClass.svelte';
  import Recent from './Recent.svelte';
  import { demoWords, home as t } from './words.ts';

  /** The start page. The simulator loads after the rest, so that a student can type a code at once. */
  const demo = import('./Demo.svelte');
</script>

<Page title={PRODUCT_NAME} wide>
  <div class="home">
    {#if !isStaticSite}<ReturningStudent />{/if}
    <div class="hero">
      <div class="lead v-stack contained gap-3">
        <h1>{t.lead}</h1>
        <p class="text-soft">{t.text}</p>
        {#if isStaticSite}
          <Button tone="primary" size="l" href={liveClassLink()}>{t.playAlone}</Button>
          <p class="text-s text-soft">{t.aloneText(LIVE_ROUNDS[0].minutesAlone)}</p>
        {:else}
          <LiveClass />
        {/if}
      </div>
      <ForStudents />
      <section class="card demo" aria-label={demoWords.title}>
        {#await demo}
          <p>{common('loading')}</p>
        {:then { default: Demo }}
          <Demo />
        {:catch}
          <p>{demoWords.failed}</p>
        {/await}
      </section>
      <CoursePath />
    </div>
    {#if !isStaticSite}<Recent />{/if}
    <footer>
      <nav aria-label={t.more}>
        <a href={pathOf({ name: 'editor', id: null })}>{t.write}</a>
        <a href={pathOf({ name: 'challenge', id: null })}>{t.challenges}</a>
        <a href={pathOf({ name: 'interview', code: null })}>{lessonsWords.interview}</a>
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
    align-content: start;
  }
  h1 {
    font-size: var(--text-3xl);
    font-weight: 820;
    line-height: 1.05;
    letter-spacing: -0.035em;
  }
  .demo {
    min-height: 23rem;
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
  /* Keeps the room code on a phone's first screen. The footer has these links too. */
  @media (max-width: 40rem) {
    nav .editor {
      display: none;
    }
    .hero,
    .lead {
      gap: var(--space-2);
    }
    .lead > p {
      font-size: var(--text-s);
    }
  }
  /* Every way in is on a laptop's first screen. */
  @media (min-width: 62rem) {
    .hero {
      grid-template-columns: repeat(2, minmax(0, 1fr));
      gap: var(--space-3) var(--space-5);
    }
    h1 {
      font-size: var(--text-2xl);
    }
  }
</style>
