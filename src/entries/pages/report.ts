import TESTER_REPORT from '../../tester/web/reported-services.vue';
import { showReport } from '../../web/recorded/show-report.ts';

showReport({
  services: TESTER_REPORT,
});
