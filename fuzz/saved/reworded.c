/* SPDX-License-Identifier: MIT
 *
 * reworded.c - files of the library whose title, lesson, questions or comments changed after the release.
 *
 * The released versions tied a saved search to the whole text of its scenario. These files still run as they did, so
 * they keep the hash of their released text, and those searches still open. A hash is the FNV-1a of `fencepost run
 * --format fence`. Never add a row: searches are now tied to scenario_meaning().
 */
#include "fuzz/saved/keep.h"

static const struct {
    uint64_t today, released;
} reworded[] = {
    {0xf6fbdb460ee6b46d, 0xe0d554310e9846d2}, /* controls/c1-tokens-alone */
    {0xfa77e72d753ba101, 0x70473cd87723a43d}, /* controls/c2-votes-on-disk */
    {0xcb3481d6ed29029c, 0x2763ebd108945225}, /* controls/c3-fenced-queue */
    {0x712f2653ae6f1d44, 0x5e9b02121c139daf}, /* controls/c4-rate-within-margin */
    {0xe414cf0fbbe07941, 0xe2ff6718d4d4a07a}, /* controls/c5-rate-beyond-margin */
    {0xb9002d8aa95ffb94, 0x52519c1bd5845882}, /* controls/c6-guarded-rows */
    {0xce010533dcedecfd, 0xc557ef827cced6fd}, /* controls/c7-wall-clocks-jump */
    {0x03049ddb446777ac, 0x7b22489c6c132d7c}, /* controls/c8-lost-answers */
    {0x107d8cf9a877b99a, 0xd137409c4bc07e84}, /* controls/c9-one-history */
    {0x2a9a971ffcf018c8, 0xe904bfdd84f34d78}, /* faults/asleep-with-a-job */
    {0x66aab3160a39d16a, 0x09d69b4c25a77c6d}, /* faults/batch-under-one-lease */
    {0x11a789bb151d9fb6, 0xefa8be448d8784d9}, /* faults/check-then-write */
    {0x32e7c07f4bf81abf, 0x48710d4b38c77924}, /* faults/compare-then-set */
    {0x26e4bf485532b2e5, 0x441bb6a18a117a58}, /* faults/cut-off-from-the-queue */
    {0x81bb41c0229dc90f, 0x9cd9f949774ea18c}, /* faults/fence-outlives-the-key */
    {0xf80b755023b2d486, 0xad6a8ca7f9c8f7e9}, /* faults/freed-by-an-operator */
    {0xcc764925137c3fd5, 0x817f9f9fdc5e7f86}, /* faults/held-heartbeats */
    {0xb3016416b38613ae, 0x71081390c1c500ed}, /* faults/held-packet */
    {0xb990c40d5026d25f, 0xf881f410c42e62ee}, /* faults/late-duplicate-completion */
    {0xd8234acfce7abe12, 0xa4530989a62f3148}, /* faults/late-duplicate */
    {0x71843c3e95ee1217, 0x21eab98582b9a8c1}, /* faults/late-failure */
    {0xc5905062dd2e36fa, 0x39f2f140346c0b31}, /* faults/late-renewal */
    {0xe8916849f07a5f70, 0xe7ed38e678c55d02}, /* faults/late-vote */
    {0x2a1bc70f4b35123a, 0xab460eb45e1a99eb}, /* faults/lost-claim-answer */
    {0x0047c89f8bccd1ff, 0x75015d27a277c109}, /* faults/lost-completion-answer */
    {0x2bb1d1159ee41a83, 0xbc2279030074e9e7}, /* faults/lost-grant */
    {0xb1c892b9860d7bea, 0x78d976ad5dbff038}, /* faults/lost-release-answer */
    {0x32a08cab492bb5ce, 0xdb6776c358b1aef8}, /* faults/overtaken-packet */
    {0xd9a6eaa619ed3c68, 0x357c49ad45539a67}, /* faults/queue-without-a-memory */
    {0x4ac47839f1505ee7, 0x8275bfacf7249d88}, /* faults/quiet-keeper */
    {0xbf1fad08a87aa446, 0xfb58ec1e5968ddfd}, /* faults/release-of-the-last-time */
    {0x0f98f9efa278a7fe, 0xeec6426ada304bb5}, /* faults/requeued-while-it-runs */
    {0x208800e08c22a202, 0xb0967fdba8e423c4}, /* faults/restart-inside-lease */
    {0x2167152622910fe3, 0x32ff4f7eea9f9f04}, /* faults/same-number-two-owners */
    {0x6ddaaf9e3a1e96b3, 0x9e02d0b76d490a46}, /* faults/slow-clock */
    {0x1d797896ca76208a, 0x704639ec5f9f0a05}, /* faults/slow-store */
    {0x4f7b4898e9584dc7, 0x2d9b23aaa8a76941}, /* faults/slow-watch */
    {0x1027dd9501925ecb, 0x02220c4b907b212e}, /* faults/step-after-the-drain */
    {0xfe2a435bbcbdaebe, 0x81314df493b6874f}, /* faults/told-and-it-goes-on */
    {0x31a1951bf6efa610, 0x6069f3b1347ea332}, /* faults/verdict-after-a-pause */
    {0x5f82fca43c5f13c3, 0x51f8dc263850751b}, /* faults/verdict-on-a-finished-job */
    {0x70ceef718a0c3910, 0x01314e91b8bc357d}, /* faults/vote-counted-once */
    {0x74359e47591e3c27, 0xb32c047bc0f33a79}, /* faults/wake-order */
    {0xa6a029446920e67b, 0x4a785c3aa6eea9d2}, /* faults/which-way-the-wire-is-cut */
    {0xe014928ebc382bbf, 0x2bcb4a4b337430a5}, /* faults/write-that-comes-back */
    {0x269beac7d4da62a2, 0xb2e43610ab69521a}, /* faults/x03-counter-in-memory */
    {0x80f0b1d196401e26, 0xf7ac21d86ee3c3f2}, /* faults/x05-server-clock-jumps */
    {0x380cb75ea798eab8, 0x7990f6261e2b49df}, /* faults/x15-two-of-one-name */
    {0x871429d84da43278, 0x61a337fe0ea753bd}, /* faults/x20-half-is-not-most */
    {0xc855fc79b741b670, 0x55158de67fc22522}, /* faults/x21-beat-after-the-verdict */
    {0xc119f79c941f3e6f, 0x411d171acd602835}, /* faults/x22-late-ack-of-a-restored-message */
    {0x4cfad5658c045e86, 0x09a4334ecfdfac52}, /* faults/x24-blocked-event-loop */
    {0xc6b54756137ca96e, 0xdd5977ff329a84d6}, /* faults/x26-overrun-attempt */
    {0x6cf55e302f74cc48, 0x10cff2b676114a0c}, /* faults/x27-mark-per-key */
    {0xd42013827b743313, 0xb430cce44e695970}, /* incidents/inc-03-hazelcast-two-services */
    {0x710cc7404447806f, 0xe6a0fb785c93de84}, /* incidents/inc-04-openshift-cpu-saturation */
    {0xf8989c94836d7d7f, 0x6dad6bc9c17263ac}, /* incidents/inc-06-bullmq-blocked-event-loop */
    {0xc3694b8826f4dbf2, 0x15ac4896b9bf56bf}, /* incidents/inc-07-ray-head-frozen */
    {0x9e44167fed7e2eca, 0xab3ff323f6cbb7ad}, /* incidents/inc-08-aws-dns-enactor */
    {0x29a60f0b5c701b83, 0xce4de47160ff7b74}, /* incidents/inc-10-chubby-delayed-rpc */
    {0xe20cb17999cbc154, 0x856ed3a3b6b9a7d0}, /* incidents/inc-102-bookkeeper-write-after-delete */
    {0xfeb3134888d85540, 0xe6b13bdc6a95d602}, /* incidents/inc-103-bull-failure-path-unfenced */
    {0xdad0dd2c2d408fc8, 0xf7123668a8977d02}, /* incidents/inc-12-etcd-late-revoke */
    {0xe1a92ed6ec42f497, 0x111a69994f5b7a50}, /* incidents/inc-14-kube-scheduler-plus-one-hour */
    {0x7febdc28b14f53d8, 0x7a762a10fc419228}, /* incidents/inc-15-redis-ttl-wall-clock */
    {0x2cc8f30728ca0a44, 0xdc9d17e00a16fe7f}, /* incidents/inc-16-etcd-lease-system-time */
    {0x0ecc60eccbb5338b, 0x4a182b8ac30caef5}, /* incidents/inc-20-db-scheduler-heartbeat-clock */
    {0x3ec5ee01bbb397bb, 0xc4278e296c29090a}, /* incidents/inc-21-go-monotonic-in-suspend */
    {0xf3a2ee3cb932b0b6, 0xd4d1a4f66e36a4fb}, /* incidents/inc-25-lease-counted-from-reply */
    {0x645526dc930ed80d, 0x4680fe21f1e0a05b}, /* incidents/inc-28-cockroach-vmotion */
    {0xc56a06094f18b818, 0x5b030da2710e557b}, /* incidents/inc-35-airflow-task-cannot-heartbeat */
    {0x808a8b6ebfae834a, 0x36a9d7fa4c7aa4d4}, /* incidents/inc-40-nomad-allocations */
    {0xe4e1af39f78a3a25, 0xfe194002ed42a460}, /* incidents/inc-42-vespa-blind-writes */
    {0x0e5a4eb92c709f9a, 0x13659953d13a7ff0}, /* incidents/inc-47-elasticsearch-minimum-master-nodes */
    {0x02ad82065bc12846, 0x7cc16f5135db9438}, /* incidents/inc-52-tarantool-isolated-leader */
    {0x4e14b37b1dceaa0b, 0x56739e899249e2e8}, /* incidents/inc-53-k8s-statefulset-volume */
    {0xe8351614ebc6f185, 0xff31f2b8c6845ce6}, /* incidents/inc-54-hazelcast-visible-members */
    {0x06020a90d6e62892, 0x0d4c111f481059a2}, /* incidents/inc-56-redis-failover-lock */
    {0x5297d683488101ca, 0x16750cbef6991167}, /* incidents/inc-60-good-job-advisory-locks-vanish */
    {0xc7d42c187495ebbf, 0xc50de8bd832b3211}, /* incidents/inc-64-eventstore-same-owner */
    {0x144b1a0cb9cca227, 0x3d96c455d10fa763}, /* incidents/inc-67-cockroach-lease-resumed */
    {0x4567720da47c753f, 0xc27e9d15ae26439b}, /* incidents/inc-68-linkid-find-then-update */
    {0x93538af68e2383c9, 0x5af352d421495d13}, /* incidents/inc-70-good-job-fetched-but-not-locked */
    {0x3bbadb58fde7ceb9, 0x21eb73dcef61435e}, /* incidents/inc-72-lion-reader-lease-stolen-back */
    {0x7865bb0fe09d7a9c, 0xda0dbd5344154530}, /* incidents/inc-74-redisson-renewal-outlives-unlock */
    {0x26eeba669f442f28, 0xb50c12d85c3ae11b}, /* incidents/inc-77-sidequest-stale-recovery */
    {0x2b7c5fd94d15067b, 0x3bd0f286da1529eb}, /* incidents/inc-78-bull-completed-twice */
    {0xe3e4fb96a4cf28de, 0x2810f90b51f248a7}, /* incidents/inc-79-occurrent-checkpoint-backwards */
    {0xdf01b20d4cbcd8f5, 0x6e674ef62f53e327}, /* incidents/inc-80-airflow-verdict-applied-thrice */
    {0x6038261c405dea24, 0x063bf95d51f7840b}, /* incidents/inc-82-kcl-lease-stolen */
    {0x98c44d76c6135dcf, 0x19670d187a6942e0}, /* incidents/inc-90-db-scheduler-heartbeat-stops-first */
    {0xc68f8317c21768a2, 0xe7b42626fa6622fa}, /* incidents/inc-92-hangfire-thirty-minutes */
    {0x9ab303a903b1d73e, 0x4467fdb7b302ffdc}, /* incidents/inc-98-twilio-recharge-loop */
    {0x0083b151f2ed17f6, 0x0a05aae51b119638}, /* incidents/inc-99-atlasdb-phantom-client */
    {0x97d7ef1003958a28, 0x878a9f79a929f746}, /* lessons/01-a-lock-that-stops-nobody */
    {0x88def37e91d1f64b, 0x5fd04e4cae85e877}, /* lessons/02-seventy-nine-seconds */
    {0x4dfbb7c18a78e060, 0xd44c5d3284ffa347}, /* lessons/03-whose-timestamp */
    {0x5c95cc0555427a28, 0x47627303208fb6e5}, /* lessons/04-blind-to-sleep */
    {0xfad8b0f494909b29, 0xb8d6018ebdf8162f}, /* lessons/05-a-vote-cast-twice */
    {0xc3a8819aca1168fb, 0xc30c33906d710048}, /* lessons/06-release-is-a-write */
    {0x86362726e1dc1f27, 0x7344af13c4a8a4ee}, /* lessons/07-checked-too-early */
    {0x120b18939b6772ea, 0x8ece37a5f13063de}, /* lessons/08-fenced-and-still-twice */
    {0xd8d590f82ca5e4a1, 0x6887e26d71f9b402}, /* lessons/09-a-lease-stolen-back */
    {0x683020f08f940da5, 0x6575beb7684fd2eb}, /* lessons/10-charged-and-not-recorded */
    {0xaae4de8499e71a8b, 0x7457535afe4b3005}, /* moments/adding */
    {0x2eb7bb335ebda326, 0xf413e28c2335862f}, /* moments/after-the-lease */
    {0xb6dc22d8145dc076, 0x66c56b1592df5980}, /* moments/ask-messages */
    {0x094aa1b14bb406f4, 0x172f92417d47bc50}, /* moments/ask-stops */
    {0xa60fc0dfc0f0df08, 0xde3277ca9f74951e}, /* moments/attempt-stops */
    {0x0f1acb11883ea1be, 0x579718eb8bc4df5b}, /* moments/claim-stops */
    {0x4f076e1308e757f1, 0xe62a1a803b065cba}, /* moments/clocks */
    {0x280aaba1f8427b05, 0x8e84b9f162414499}, /* moments/grant-stops */
    {0x46cd54fb69764d08, 0x6f9e5ab636265a83}, /* moments/heartbeat-stops */
    {0xe10b5161d061b71c, 0xfe5af46285848894}, /* moments/holder-stops */
    {0x9220078d7d2f231c, 0x1d2a616afb42b57f}, /* moments/idle */
    {0xadae186a79355137, 0x417c8895b7c72cd5}, /* moments/keeper-alone */
    {0x5dfa2cd53d79800f, 0xac0c4da1923206c7}, /* moments/line-messages */
    {0xb85af947a391fcc3, 0x7ec6ee6c445fdcbf}, /* moments/line-stops */
    {0xf884847f930aef6d, 0xbe15017ecbd57e45}, /* moments/mark-stops */
    {0x6133fd5a9c9e8b84, 0x8644d6cf009e49d4}, /* moments/reading */
    {0x43be26eeca31385a, 0x8c64ccb592bc5542}, /* moments/reaper-messages */
    {0x8633899e97fd70d3, 0xfd64ae33790a0a0c}, /* moments/reaper-stops */
    {0x566c93729c47913f, 0x29877c7a3f8446c2}, /* moments/refusals */
    {0xdc0102d89ee52ca3, 0x928e3e26fe061c46}, /* moments/release-messages */
    {0xd894238eaf2f28e7, 0x4db86da6b3da6d86}, /* moments/release-stops */
    {0x7dcaab33144183e3, 0xbd890099bfa192ba}, /* moments/renewal-messages */
    {0x3c1867ce6a3081b8, 0x33dfd184dd395d5b}, /* moments/renewal-stops */
    {0x8ab421845f1cb5c4, 0xa6471d3202fa30f2}, /* moments/report-stops */
    {0xaef6707ae5ca0416, 0xc9bc277a6fd3d8cd}, /* moments/row-messages */
    {0x2ac63a36eb33ab8b, 0x213d7d7f8ecef887}, /* moments/row-stops */
    {0x69cc2c427cc94732, 0xaef0bda232c4702a}, /* moments/vote-messages */
    {0x70d8bccb226d5cb1, 0xaffe0946ea396dcd}, /* moments/vote-stops */
    {0xf8ff483ae7cd344c, 0x2ab8e40eed4fc14e}, /* moments/write-messages */
    {0x6e932fe2a1be8799, 0xd45c50e02653381d}, /* moments/write-stops */
    {0x9ae4284934ff02dd, 0xd5e0a7de28638a8b}, /* seeds/f3-two-wrong-clocks */
    {0x474c5090044f6365, 0xdcfc02e94567fa7f}, /* seeds/f4-token-twice */
    {0x885f655a073d72de, 0x8f8e8baedf4a9827}, /* seeds/f5-late-release */
    {0x60ac202b62963491, 0x2c6b364e31a93df9}, /* seeds/f6-unseen-token */
    {0x3b1652df58fe1d54, 0x0dfd1b57232a6d50}, /* seeds/f7-silent-renewal */
    {0x9f10a0ae7ba16083, 0x6c3aab5d156f82da}, /* seeds/j1-two-claim-one-job */
    {0xb0effb32c9139cf0, 0x8029177412717e11}, /* seeds/j2-where-job-id */
    {0xc61a84ee81b51581, 0x02108788ad8037e1}, /* seeds/j2-zombie-completion */
    {0x3ab7b9f0067c872c, 0x3ac0913a958636cd}, /* seeds/j3-late-heartbeat */
    {0x2fdd51e50e0e9a34, 0x8840fe6e93fa8543}, /* seeds/j4-charged-twice */
    {0x6f8b756b1be840ff, 0x989d99e930245230}, /* seeds/j6-enqueued-again */
    {0x67bcc449a7bfb052, 0x4ec68ca11bfa3c66}, /* seeds/j8-wall-step-reaps-all */
    {0x21b46db146451045, 0x949cfd610efbcb7b}, /* traps/t1-mark-per-row */
    {0xc92a91c079b3e245, 0xc9975478d1d757c5}, /* traps/t2-token-without-status */
    {0x11358cc68777248e, 0x03b9798b9ef78546}, /* traps/t3-heartbeat-revives */
    {0xffc3dd922c58827a, 0x86100d961a7f5bbe}, /* traps/t4-beat-after-the-end */
    {0x8bdcb6a9952efee3, 0xda069b5aadcadfce}, /* traps/t5-stuck-behind-heartbeats */
    {0xfd3410901a1f309f, 0x9ff4ff5622d94219}, /* traps/t6-no-second-try */
    {0xfac9fec5d3fce55b, 0xedf61ad17846a537}, /* traps/t7-whose-now */
    {0xde2e354674f311ec, 0x960bc70e1f7b5500}, /* traps/t8-same-name-new-process */
    {0xf3347e21989c0d66, 0xb8eee39634e8031f}, /* traps/t9-suspended-guest */
};

uint64_t keep_released_text(uint64_t hash)
{
    for (size_t i = 0; i < sizeof reworded / sizeof *reworded; i++)
        if (reworded[i].today == hash)
            return reworded[i].released;
    return hash;
}
