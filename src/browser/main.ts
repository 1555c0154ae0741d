// Every page works without this script. It adds updates in place, local times, and results while the user types.
import { operateCharts } from './charts.ts';
import { applyFiltersWhileTyping, manageMenus, sendFormsInPlace, sendTimesWithZone } from './forms.ts';
import { keepCurrent } from './live.ts';
import { suggestWhileTyping } from './search.ts';
import { keepAgesCurrent, localizeTimes } from './times.ts';

localizeTimes(document);
keepAgesCurrent();
keepCurrent();
applyFiltersWhileTyping();
sendFormsInPlace();
sendTimesWithZone();
manageMenus();
suggestWhileTyping();
operateCharts();
