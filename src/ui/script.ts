import { createHash } from 'node:crypto';

/** Browser script that applies the updates from `/live`. It preserves the focus and the open `<details>` elements. */
export const script = `(()=>{
const live=document.getElementById('live');
const withSameTagAndHref=(element)=>[...live.querySelectorAll(element.localName)].filter((other)=>other.getAttribute('href')===element.getAttribute('href'));
const source=new EventSource('/live');
source.onmessage=({data})=>{
const focused=document.activeElement;
const focusIndex=live.contains(focused)?withSameTagAndHref(focused).indexOf(focused):-1;
const wasOpen=[...live.querySelectorAll('details')].map((d)=>d.open);
live.innerHTML=JSON.parse(data);
live.querySelectorAll('details').forEach((d,i)=>{if(wasOpen[i])d.open=true});
if(focusIndex>=0)withSameTagAndHref(focused)[focusIndex]?.focus({preventScroll:true});
live.dataset.updatedAt=new Date().toISOString();
document.body.classList.remove('disconnected');
};
source.onerror=()=>document.body.classList.add('disconnected');
})()`;

/** Allows only inline styles and the script above. */
export const contentSecurityPolicy = [
  "default-src 'none'",
  "style-src 'unsafe-inline'",
  `script-src 'sha256-${createHash('sha256').update(script).digest('base64')}'`,
  "connect-src 'self'",
  'img-src data:',
  "form-action 'self'",
  "base-uri 'none'",
  "frame-ancestors 'none'",
].join('; ');
