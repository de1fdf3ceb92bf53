<!-- Leads from an answer to a later request. It runs along its parent's left edge, and then along its lower one. -->
<span></span>

<style>
  span {
    position: absolute;
    inset: 0 0.4em 0 0;
    border-bottom: 0.13em solid var(--fail);
    border-left: 0.13em solid var(--fail);
    border-bottom-left-radius: 0.3em;
  }
  span::after {
    position: absolute;
    right: -0.4em;
    bottom: -0.37em;
    width: 0.5em;
    height: 0.6em;
    background: var(--fail);
    clip-path: polygon(0 0, 100% 50%, 0 100%);
    content: '';
  }
</style>
