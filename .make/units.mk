# The units of the build. The files of one line are compiled together, so that their headers are read only once.
#
#   HOT       the searches spend their time here. These get CFLAGS, as does a file that stands in no line
#   COLD      commands spend little time here: -O1
#   COLDEST   and next to none here: -O0
#
# A new file needs no line. If you add it to one, keep that line below three seconds of compiling, and within its folder.
# Private names must differ within a line. If yours clashes, rename it, or give your file a line of its own.
# -Wredundant-decls reports the clashes that C accepts, such as two static variables with one name.
# A file that sets a feature macro, such as _DEFAULT_SOURCE, must stand alone: that has to come before any header.

$(call unit,HOT,fuzz/exhaust,explore_walk sweep sweep_merge ties visited_ranges)
$(call unit,HOT,fuzz/exhaust,sweep_ends)
$(call unit,HOT,fuzz/exhaust,visited)
$(call unit,HOT,fuzz/schedules,mix_play player)
$(call unit,HOT,fuzz/schedules,sample)
$(call unit,HOT,fuzz/search,search)
$(call unit,HOT,model,abstract clients/candidate clients/client clients/custom_lock clients/mailbox)
$(call unit,HOT,model,clients/idle_polls clients/keeper clients/start_notes clients/step_flow clients/step_row \
    judge/inv_asking judge/inv_digest judge/invariant judge/rule node_state)
$(call unit,HOT,model,digest program/access queries/entries queries/expr queries/query queries/scan \
    world/holding)
$(call unit,HOT,model,judge/ledger model queries/steady replicas/copy replicas/data replicas/log services/lease \
    services/store tables/row_data)
$(call unit,HOT,model,plan/roster queries/own_rule tables/statement tables/table tables/table_change \
    tables/table_data tables/table_find world/call)
$(call unit,HOT,model/rules,rule_no_lost_job)
$(call unit,HOT,scenarios/src/oracle,observe)
$(call unit,HOT,scenarios/src/runner,expect idle run)
$(call unit,HOT,sim,base/queue choice clock event fault gauge interpolate lane net range sim timer trigger)
$(call unit,HOT,sim,process state trace world)

$(call unit,COLD,fuzz/check/prove,counters progress reached row)
$(call unit,COLD,fuzz/exhaust,explore first_rounds steady_watch sweep_rounds sweep_steady)
$(call unit,COLD,fuzz/exhaust,idle_rounds reduction starts)
$(call unit,COLD,fuzz/exhaust,windows)
$(call unit,COLD,fuzz/libfuzzer,feed)
$(call unit,COLD,fuzz/schedules,failure fault_free_run found initial_faults leader_loss losses magnitude menu \
    menu_order mix mutate settle skew space split_brain)
$(call unit,COLD,fuzz/schedules,menu_links order phases stored unseat)
$(call unit,COLD,fuzz/search,crew goal growth harm other_faults patch policy singles strip survival unjudged \
    untried)
$(call unit,COLD,fuzz/search,ranking)
$(call unit,COLD,fuzz/workers,bench_clock interrupt worker)
$(call unit,COLD,model,clients/hold_session clients/named clients/served clients/served_rules clients/shutdown \
    clients/step_ask clients/step_job clients/step_lock clients/step_node clients/step_requirement \
    clients/step_script clients/step_store clients/step_transaction clients/unfinished_work granters judge/inv_deed \
    judge/inv_job judge/inv_replica judge/judge_memory judge/ledger_trace judge/situation plan/excuse plan/idle_gates \
    plan/internal_events plan/ops plan/plan plan/severity plan/words program/broadcast program/components \
    program/graph program/summary queries/abstract_eval queries/inv_end queries/poll_round queries/quantities \
    queries/sometimes rules/rule_assertion rules/rule_linearizable rules/rule_right_result)
$(call unit,COLD,model,clients/step_replica clients/step_session judge/inv_store judge/linear program/influence \
    queries/quiescence queries/visible queries/workers_left replicas/apply replicas/confirm replicas/crash \
    replicas/digest replicas/fence replicas/notify_rules replicas/replica replicas/route rules/grant_order \
    rules/rule_effect_once world/service)
$(call unit,COLD,model,layout replicas/role rules/leaders rules/rule_agreement services/central services/line \
    tables/connection tables/deadlock tables/row_based tables/row_lock tables/table_alive tables/table_key \
    tables/table_replica tables/table_script tables/table_watch tables/transaction world/draw world/gate \
    world/gate_clock world/replica_state world/reset world/shared_count world/write_grants)
$(call unit,COLD,model/native,calls death_text disk failure_points journal program sanitizers)
$(call unit,COLD,model/native,guard)
$(call unit,COLD,model/native,leaks requests setup step)
$(call unit,COLD,model/native,texts)
$(call unit,COLD,model/native,watch)
$(call unit,COLD,model,rules/lost_ack rules/rule_final_stays_final rules/rule_no_lock_forever services/queue \
    tables/row_holder world/custom_grant)
$(call unit,COLD,model,rules/rule_no_early_regrant rules/rule_no_stale_write services/voter tables/table_expiry \
    world/backup)
$(call unit,COLD,model,rules/rule_no_lost_ack rules/rule_single_actor tables/session tables/snapshot)
$(call unit,COLD,model,rules/rule_no_lost_update tables/time_until)
$(call unit,COLD,model,rules/rule_no_zombie_write tables/transaction_statement)
$(call unit,COLD,model/rules,rule_one_leader_per_term)
$(call unit,COLD,model/rules,rule_one_vote)
$(call unit,COLD,model/rules,rule_owner_completes)
$(call unit,COLD,model/rules,rule_owner_extends)
$(call unit,COLD,model/rules,rule_owner_releases)
$(call unit,COLD,model/rules,rule_progress)
$(call unit,COLD,model/rules,rule_single_claim)
$(call unit,COLD,model/rules,rule_single_grant)
$(call unit,COLD,model/rules,rule_single_holder)
$(call unit,COLD,model/rules,rule_single_primary)
$(call unit,COLD,model/rules,rule_token_order)
$(call unit,COLD,reports/bench,bench)
$(call unit,COLD,reports/bench,bench_cluster)
$(call unit,COLD,reports/bench,bench_search)
$(call unit,COLD,reports/export,export export_csv export_dot export_edn export_jsonl export_junit export_mermaid \
    export_run export_shiviz export_tap format)
$(call unit,COLD,reports/export,export_perfetto)
$(call unit,COLD,reports/export,trace)
$(call unit,COLD,reports/text,code folder html html_table json line markdown node_words prose roff text wrap)
$(call unit,COLD,reports/text,template)
$(call unit,COLD,scenarios/src/files,encoding file_write files)
$(call unit,COLD,scenarios/src/history,history history_clients history_grants history_replicas history_roles)
$(call unit,COLD,scenarios/src/history,history_faults history_run history_stores situations)
$(call unit,COLD,scenarios/src/history,situations_watch)
$(call unit,COLD,scenarios/src/language,compiler/elsewhere compiler/parse compiler/range compiler/replica_names \
    compiler/symbols compiler/time_limit gate_names passes/fault_text passes/finish passes/keys passes/layout \
    passes/layout_replicas passes/program_usage passes/real_text passes/scenario passes/step_text passes/top \
    rewrite/design rewrite/downgrade rewrite/found rewrite/lesson syntax/defaults syntax/hints \
    syntax/situation_names)
$(call unit,COLD,scenarios/src/language,passes/revise rewrite/reference syntax/diag syntax/line_kinds \
    syntax/notes syntax/own_gate syntax/print syntax/rule_names syntax/server_words syntax/usage \
    warnings/text_warning)
$(call unit,COLD,scenarios/src/language,rewrite/design_claim rewrite/design_fix rewrite/design_reword \
    syntax/lexer syntax/tree)
$(call unit,COLD,scenarios/src/language/rewrite,design_move upgrade)
$(call unit,COLD,scenarios/src/language/syntax,words)
$(call unit,COLD,scenarios/src/language/warnings,null_warning stale_warning step_warning warnings)
$(call unit,COLD,scenarios/src/oracle,after_failure batch_effects compare deadlock differences ending_notes \
    endings judge links listed lock_work lost_replicas new_endings only_result peers play_on probe recovery \
    references roles skipped_work stale_work starts stated two_leaders verdict)
$(call unit,COLD,scenarios/src/oracle,serial subjects uncompared values)
$(call unit,COLD,scenarios/src/oracle,stuck taint)
$(call unit,COLD,scenarios/src/oracle,work)
$(call unit,COLD,scenarios/src/runner,caveat ending_set evidence flow live passing replay rounds run_end \
    run_replay tied_lines)
$(call unit,COLD,scenarios/src/runner,judgement)
$(call unit,COLD,scenarios/src/runner,node_evidence)
$(call unit,COLD,scenarios/src,text_buffer)
$(call unit,COLD,sim,base/arena seeded)
$(call unit,COLD,sim/bench,bench_floor bench_phold)
$(call unit,COLD,sim/real,call_table calls calls_memory calls_process calls_time calls_wait engine environment \
    events faults folders net/calls_datagram net/calls_io net/calls_socket net/interfaces net/network net/options \
    net/ports net/udp net/unix_sockets nodes processes threads tracee vdso)
$(call unit,COLD,sim/real,files/calls_exec files/calls_file files/calls_lock files/calls_path files/data_events \
    files/file_identity files/file_times files/landlock files/listing files/overlay files/procfs net/sockets output \
    timers)
$(call unit,COLD,sim/real,files/copies files/file_events net/tcp)
$(call unit,COLD,sim/real/files,originals)
$(call unit,COLD,sim/real,workspace)
$(call unit,COLD,sim/real,x86_64)

$(call unit,COLDEST,fuzz/check,answer/advice answer/caveats answer/decide answer/doubts answer/failures \
    answer/overdue answer/requirements answer/undone answer/unjudged answer/verdict base/cell base/design \
    base/doubt_watch base/holders base/primary_loss base/row_of base/row_search hunt/diagnosis hunt/doubt_example \
    hunt/example_end hunt/foreign_release hunt/likely measure/failover measure/lengths measure/old_value \
    prove/approximation prove/column prove/job prove/keepalive prove/polls)
$(call unit,COLDEST,fuzz/check,answer/ranking base/replay hunt/example measure/lines prove/cell prove/proof \
    prove/saved_cells prove/second_search prove/set_up prove/start_times prove/table prove/timed_space prove/timing \
    prove/witness repair/fix repair/fix_proof)
$(call unit,COLDEST,fuzz/check,hunt/samples measure/takeover)
$(call unit,COLDEST,fuzz/coverage,best_example line_coverage renewals requirement_grid)
$(call unit,COLDEST,fuzz/coverage,outcome_coverage)
$(call unit,COLDEST,fuzz/coverage,outcomes)
$(call unit,COLDEST,fuzz/explain,classic classic_facts classic_leaders classic_locks classic_votes classic_work \
    explain explain_between explain_cause explain_divergence explain_faults explain_gaps explain_gates explain_replay \
    explain_requests explain_rounds explain_switch explain_windows)
$(call unit,COLDEST,fuzz/explain,explain_chain explain_links explain_lost)
$(call unit,COLDEST,fuzz/real,candidates finding points pool real_answer single_faults)
$(call unit,COLDEST,fuzz/real,draft random_faults)
$(call unit,COLDEST,fuzz/safeguards,gates needed_count standing trial trials)
$(call unit,COLDEST,fuzz/safeguards,protocol)
$(call unit,COLDEST,fuzz/saved,corpus keep lines reworded saved shard shard_text)
$(call unit,COLDEST,fuzz/shrink,convert fault_list input parts shrink_again shrink_prove shrink_round \
    shrink_widen)
$(call unit,COLDEST,fuzz/shrink,shrink)
$(call unit,COLDEST,reports/check,advice checked checked_bugs checked_cost checked_data checked_doubts \
    checked_example checked_failures checked_grid checked_html checked_lines checked_notes checked_questions \
    checked_scope checked_table checked_takeover checked_text checked_unjudged checked_why)
$(call unit,COLDEST,reports/check,checked_requirements)
$(call unit,COLDEST,reports/cli,case_command check_command completion coverage_command editors/word_classes \
    editors_command exhaust_command fuzz_reach fuzz_shards fuzz_state list placeholder situations_command usage)
$(call unit,COLDEST,reports/cli,explain_command fuzz_command fuzz_words gates_command manual new_command \
    report_command upgrade_command)
$(call unit,COLDEST,reports/cli,grade_command growth_command run_command shrink_command)
$(call unit,COLDEST,reports/counts,coverage coverage_examples coverage_own coverage_page covered_lines matrix \
    protocol_info protocol_page protocol_text search_report situations)
$(call unit,COLDEST,reports/counts,search_page situation_page)
$(call unit,COLDEST,reports/counts,tracefile)
$(call unit,COLDEST,reports/coverage,design_fix design_grid design_lcov design_lines design_outcomes design_page \
    design_panel design_report)
$(call unit,COLDEST,reports/coverage,design_runs)
$(call unit,COLDEST,reports/explain,explain explain_beliefs explain_cause explain_faults explain_gates \
    explain_page)
$(call unit,COLDEST,reports/explain,explain_json explain_replicas explain_text)
$(call unit,COLDEST,reports/explain,explain_rule explain_story)
$(call unit,COLDEST,reports/explain,explain_slice)
$(call unit,COLDEST,reports/options,front front_gates long_work json_errors own_files progress)
$(call unit,COLDEST,reports/page,causes/bars causes/caption causes/ends causes/messages conflict knowledge \
    knowledge_clocks knowledge_native page page_data page_static page_words timeline timeline_replicas \
    timeline_rounds window)
$(call unit,COLDEST,reports/page,knowledge_variables timeline_messages)
$(call unit,COLDEST,reports/page,picture_areas picture_arrows picture_bars picture_content picture_focus \
    picture_knowledge picture_layout picture_order picture_sentence picture_time picture_words timeline_svg)
$(call unit,COLDEST,reports/page,picture_pins timeline_protocol)
$(call unit,COLDEST,reports/real,real_front real_marks real_page real_random real_replay real_starter \
    real_story_words real_words)
$(call unit,COLDEST,reports/real,real_story real_table)
$(call unit,COLDEST,reports/search,answer fault_sums finding finding_bugs finding_text looking_limits \
    looking_replay patch_words seeds)
$(call unit,COLDEST,reports/search,finding_also finding_events looking_open needed)
$(call unit,COLDEST,reports/search,looking)
$(call unit,COLDEST,reports/search,looking_output)
$(call unit,COLDEST,reports/search,unrepeatable)
$(call unit,COLDEST,reports/site,grade hidden_run index index_front lesson_key report solution words_page)
$(call unit,COLDEST,reports/site,lesson_page lesson_report)
$(call unit,COLDEST,reports/survey,survey survey_bar survey_design survey_gallery survey_overview)
$(call unit,COLDEST,reports/survey,survey_page)
$(call unit,COLDEST,reports/survey,survey_text)
$(call unit,COLDEST,reports/verdict,caveat_words description diagnosis_words diff ending_line event_words \
    key_events lease_words outcome outcome_error outcome_found problem reason reason_doubts reason_harm \
    reason_replicas reason_system reason_unused request_events result_words verdict)
$(call unit,COLDEST,reports/verdict,fault_words question_words reason_notes split_brain_words)
$(call unit,COLDEST,scenarios/src/analysis,active decisive dropped failover name_order needed quorum resent \
    responsible setter slice slice_native slice_nodes slice_program stall steps symmetry unsent)
$(call unit,COLDEST,scenarios/src/analysis,slice_state)
$(call unit,COLDEST,scenarios/src/files,installed)
$(call unit,COLDEST,scenarios/src/language,declarations/custom_lock declarations/queue \
    declarations/replica_options declarations/replicas declarations/table declarations/warn events/any_row events/ask \
    events/expect events/fault events/ignore events/random events/replica_targets events/rule expansion/expand \
    expansion/lock_keys expansion/lock_kinds expansion/protocol expansion/protocol_change expansion/protocol_check \
    expansion/protocol_queue expansion/protocol_server expansion/protocol_warn expansion/unroll programs/expr \
    programs/job_steps programs/lock_usage programs/message_warnings programs/messages programs/native_step \
    programs/node_steps programs/node_values programs/replica_values programs/requirement_steps programs/retry \
    programs/script programs/sections programs/session programs/shared programs/steps programs/time_warnings \
    programs/times programs/transaction programs/variant)
$(call unit,COLDEST,scenarios/src/language,declarations/server events/event events/may expansion/protocol_use \
    programs/indexed programs/named programs/program programs/served_by)
$(call unit,COLDEST,scenarios/src/language/programs,query replica_steps)
$(call unit,COLDEST,scenarios/src/language/programs,statement)
$(call unit,COLDEST,scenarios/src/real,cluster cursor lua_paths operations postgres_stream progress promises \
    real_check real_doubts real_fault real_judge real_run request_kind sha1 sql_text stale_writes write_lines \
    write_match)
$(call unit,COLDEST,scenarios/src/real,real_file redis_stream unprinted_writes)
$(call unit,COLDEST,scenarios/src/real,real_trace)
$(call unit,COLDEST,scenarios/src/real,request servers)
$(call unit,COLDEST,scenarios/src/language/declarations,declare)
