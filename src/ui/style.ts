/** Styles of the status page. The page must be readable without colour, in light and dark mode, and on a phone. */
export const style = `
:root{color-scheme:light dark;--line:#8884;--good:#1a7f37;--bad:#cf222e;--dim:#59636e;--focus:#0969da}
@media (prefers-color-scheme:dark){:root{--good:#3fb950;--bad:#ff7b72;--dim:#9198a1;--focus:#58a6ff}}
body{font:15px/1.5 system-ui,sans-serif;margin:0 auto;max-width:72rem;padding:1rem}
h1{font-size:1.4rem;margin:0}h2{font-size:1.1rem;margin:1.6rem 0 .4rem}
header{display:flex;flex-wrap:wrap;gap:.3rem 1.2rem;align-items:baseline;margin-bottom:1rem}
.demo{background:#d4a72c;color:#000;padding:.4rem .8rem;border-radius:.4rem;font-weight:600;flex-basis:100%}
.summary{font-size:1.1rem}.dim{color:var(--dim)}.good{color:var(--good)}.bad{color:var(--bad)}
.scrollable{overflow-x:auto}table{border-collapse:collapse;width:100%}
th,td{text-align:left;padding:.3rem .8rem .3rem 0;border-bottom:1px solid var(--line);vertical-align:top}
th{font-weight:600;white-space:nowrap}td.nowrap{white-space:nowrap;font-variant-numeric:tabular-nums}
.buttons{display:flex;flex-wrap:wrap;gap:.5rem}button{font:inherit;padding:.35rem .8rem;cursor:pointer}
button[aria-current]{font-weight:700}button[aria-current]::before{content:"▶ " / ""}
:focus-visible{outline:3px solid var(--focus);outline-offset:2px}
.log{margin:.4rem 0;padding-left:0;list-style:none}time{font:13px ui-monospace,monospace;color:var(--dim)}
details .buttons{padding:.2rem 0 .6rem}section>.buttons{margin-top:.4rem}
code{font:13px ui-monospace,monospace;overflow-wrap:anywhere}a{color:inherit}summary{padding:.3rem 0;cursor:pointer}
@media (max-width:40rem){
thead{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)}
tr{display:flex;flex-wrap:wrap;gap:0 .7rem;padding:.4rem 0;border-bottom:1px solid var(--line)}
td{border:0;padding:0;min-width:0;overflow-wrap:anywhere}td:empty,.targets td:nth-child(5):has(>.dim){display:none}
.targets td:nth-child(5){order:1;flex-basis:100%}
.targets td:nth-child(4)::before{content:"age "}.targets td:nth-child(6)::before{content:"took "}
.targets td:nth-child(7)::after{content:" series"}
.redundancy td:first-child{flex-basis:5rem}.redundancy td:nth-child(5)::before{content:"working "}
.redundancy td:nth-child(6)::before{content:"of "}.redundancy td:nth-child(7)::before{content:"needed "}
}
:root{--ok:#1a7f37;--degraded:#7d4e00;--broken:#cf222e;--unknown:#59636e;--case:#f6f8fa;--fill:#8cb4ff66}
@media (prefers-color-scheme:dark){:root{--ok:#3fb950;--degraded:#e3b341;--broken:#ff7b72;--unknown:#9198a1;--case:#15191f;--fill:#3b6fd066}}
body.page{max-width:none}
.verdict{font-size:1.4rem;margin:.2rem 0 .6rem;border-left:.5rem solid;padding-left:.7rem}.verdict small{font-weight:400;font-size:.9rem}
.ok{color:var(--ok)}.degraded{color:var(--degraded)}.broken{color:var(--broken)}.unknown{color:var(--unknown)}.info{color:var(--dim)}
.parts th[scope=row]{font-weight:600}.parts th:last-child{width:60%}.parts .state{white-space:nowrap;font-weight:600}
.history-bar{width:12rem;height:.7rem;display:block;margin-top:.45rem;background:#8882}.history-bar rect{fill:currentColor}
.rack{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(21rem,100%),1fr));gap:.8rem;margin:.8rem 0}
.server{width:100%;height:auto;display:block;font:10px ui-monospace,monospace}
.server text{fill:CanvasText}.server .case{fill:var(--case);stroke:var(--line);stroke-width:1.5}
.server.broken .case{stroke:var(--broken);stroke-width:3}.server.degraded .case{stroke:var(--degraded);stroke-dasharray:8 3;stroke-width:2}
.server.unknown .case{stroke:var(--unknown);stroke-dasharray:2 3;stroke-width:2}
.server .server-name{font:600 16px system-ui,sans-serif}.server .server-info{font-size:11px}.server .row-title{font-size:9px;fill:var(--dim)}
.capacity{fill:#8883}.used{fill:var(--fill)}
.item rect:first-of-type{fill:Canvas;stroke:var(--ok);stroke-width:1}
.item.degraded rect:first-of-type{stroke:var(--degraded);stroke-width:2;stroke-dasharray:4 2}
.item.broken rect:first-of-type{stroke:var(--broken);stroke-width:2.5;fill:color-mix(in srgb,var(--broken) 22%,Canvas)}
.item.unknown rect:first-of-type{stroke:var(--unknown);stroke-dasharray:1.5 2;fill:color-mix(in srgb,var(--unknown) 22%,Canvas)}
.item text{paint-order:stroke;stroke:Canvas;stroke-width:0}.item .cross+text{stroke-width:4;font-weight:700}.item .used{stroke:none}.item .cross{stroke:var(--broken);stroke-width:2;fill:none}
.item:focus-visible,.server-link:focus-visible{outline:3px solid var(--focus);outline-offset:1px}
.findings{padding-left:0;list-style:none}.findings .dim,.panel .dim{margin-left:.4rem}
.accept{display:inline-block;margin-left:.6rem;color:var(--dim)}.accept[open]{display:block;margin-left:1.2rem}.accept summary{padding:0}.accept>code:last-child{color:CanvasText;user-select:all}
.panel{border:2px solid var(--focus);border-radius:.5rem;padding:.2rem 1rem .4rem;margin:.8rem 0}
.panel dl{display:grid;grid-template-columns:max-content 1fr;gap:.1rem 1rem;margin:.3rem 0}.panel dt{color:var(--dim)}.panel dd{margin:0}
.disconnected header::after{content:"No connection to rackwatch: this page is out of date.";color:var(--broken);font-weight:600}
.kiosk header nav,.kiosk .kiosk-hidden,.kiosk .demo-controls{display:none}.kiosk{font-size:1.25rem}.kiosk .verdict{font-size:2.2rem}
@media (min-width:80rem){.kiosk .parts thead{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)}
.kiosk .parts tbody{display:grid;grid-template-columns:1fr 1fr;gap:0 2rem}.kiosk .parts tr{display:grid;grid-template-columns:7.5rem 8.5rem 12rem 1fr;gap:0 .8rem;border-bottom:1px solid var(--line)}
.kiosk .parts tr>*{border:0;padding-right:0}.kiosk .parts td:last-child{font-size:1rem;display:-webkit-box;-webkit-box-orient:vertical;-webkit-line-clamp:2;overflow:hidden;padding:0;margin:.3rem 0}}
@media (max-width:40rem){.parts td:nth-child(3){flex-basis:100%;order:2}.parts td:last-child{flex-basis:100%;order:1}.history-bar{width:100%}}
`;
