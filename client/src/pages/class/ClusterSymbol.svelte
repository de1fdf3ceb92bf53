<!-- Stands in where there is no picture: five nodes, and a cut between them. -->
<svg viewBox="0 0 100 100">
  <path class="links" d="M22 34V66M62 26 84 50 62 74Z" />
  <path class="cut" d="m44 16-5 14 7 13-7 14 7 13-5 14" />
  <g class="a">
    <circle cx="22" cy="34" r="8" />
    <circle cx="22" cy="66" r="8" />
  </g>
  <g class="b">
    <rect x="55" y="19" width="14" height="14" rx="3" />
    <rect x="77" y="43" width="14" height="14" rx="3" />
    <rect x="55" y="67" width="14" height="14" rx="3" />
  </g>
</svg>

<style>
  svg {
    border-radius: var(--radius-m);
    background: var(--ground);
  }
  path {
    fill: none;
    stroke: var(--cable);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .cut {
    stroke: var(--fail);
  }
  .a {
    fill: var(--group-a);
  }
  .b {
    fill: var(--group-b);
  }
</style>
