// What applications did with records that they could not work through, and with those that came in another order.
#include <algorithm>
#include <map>

#include "sim/check/history.hpp"
#include "sim/host/host.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/text/number_text.hpp"
#include "sim/view.hpp"

namespace kafkasim::sim {
namespace {

// What a group did in all partitions, and where first.
struct Sum {
  std::int64_t records = 0;  // a record counts each time
  std::int64_t distinct = 0;
  Instant last = kStart;
  TopicPartition partition;
  WorkIncident first;
};

class WorkTeller {
 public:
  WorkTeller(const Tale& tale, const GroupSpec& group, const GroupHistory& history, std::vector<StoryLine>& lines)
      : tale_{tale}, group_{group}, failure_{group.prototype.failure}, lines_{lines} {
    for (const auto& [which, incident] : history.work) {
      Sum& sum = sums_[which.first];
      if (sum.records == 0 || incident.first < sum.first.first) {
        sum.first = incident;
        sum.partition = which.second;
      }
      sum.records += incident.records;
      sum.distinct += incident.distinct;
      sum.last = std::max(sum.last, incident.last);
    }
  }

  void tell() {
    retries_for_ever();
    ended(WorkAct::crashed, " crashes over ",
          failure_.restart ? "it is started again after " : "nobody starts it again");
    ended(WorkAct::closed, " closes because of ",
          failure_.restart ? "it is started again after "
                           : "the exception ends its loop, and whoever takes over is next");
    sent();
    if (const Sum* sum = find(WorkAct::given_up))
      add(*sum, 92, counted(*sum, " leaves out ", " that it cannot work through"), why_failed(*sum));
    if (const Sum* sum = find(WorkAct::known))
      add(*sum, 84, counted(*sum, " leaves out ", " that it has worked through before"),
          group_.prototype.deduplicate == Deduplicate::id ? "it has written down their ids"
                                                          : "it has written down their offsets");
    if (const Sum* sum = find(WorkAct::overtaken))
      add(*sum, 91, counted(*sum, " works through ", " after a later one of the same key"), why_overtaken());
  }

 private:
  const Sum* find(WorkAct act) const {
    const auto found = sums_.find(act);
    return found == sums_.end() ? nullptr : &found->second;
  }

  void add(const Sum& sum, int weight, std::string text, std::string why) {
    StoryLine line{sum.first.first, StoryKind::bad, std::move(text), std::move(why)};
    line.weight = weight;
    line.event = line.last_event = sum.first.event;
    lines_.push_back(std::move(line));
  }

  static std::string until(const Sum& sum) {
    return sum.last > sum.first.first + 1s ? ", until " + instant_text(sum.last) : "";
  }

  // A record that is redelivered can be handled again.
  static std::string repeats(const Sum& sum) {
    return sum.records > sum.distinct ? ", " + grouped(sum.records) + " times in all" : "";
  }

  std::string counted(const Sum& sum, const char* does, const char* what) const {
    return group_.name + does + records_text(sum.distinct) + what + repeats(sum) + until(sum);
  }

  // "record 37 of orders-0 (key k7)".
  std::string record(const Sum& sum) const {
    return "record " + grouped(sum.first.offset.value()) + " of " + tale_.view.names().name(sum.partition) +
           (sum.first.key ? " (key " + *sum.first.key + ")" : "");
  }

  std::string why_failed(const Sum& sum) const {
    const std::int64_t attempts = failure_.retries + 1;
    return (sum.distinct == 1 ? "" : "the first is ") + record(sum) + ", which failed" +
           (attempts == 1 ? "" : " " + grouped(attempts) + " times");
  }

  std::string why_overtaken() const {
    const WorkerSpec& workers = group_.prototype.workers;
    if (workers.threads > 1 && workers.order != WorkerSpec::Order::key)
      return std::to_string(workers.threads) + " threads take " +
             (workers.order == WorkerSpec::Order::none ? "records as they come" : "whole partitions");
    return failure_.retry_topics.empty() ? "" : "they came back out of a retry topic";
  }

  // In place: whatever lies behind it waits.
  void retries_for_ever() {
    const Sum* sum = find(WorkAct::failed);
    if (sum == nullptr || failure_.then != OnRecordFailure::retry) return;
    const std::string member = tale_.view.host(sum->first.member).name;
    const std::string behind = "; what lies behind a record that fails waits for it";
    const std::int64_t times = failure_.times;
    if (sum->distinct > 1) {
      const std::string attempts = times > 0 && sum->records == sum->distinct * times
                                       ? "each fails " + (times == 1 ? "once" : grouped(times) + " times")
                                       : grouped(sum->records) + " attempts fail";
      return add(*sum, 94, group_.name + " fails at " + records_text(sum->distinct) + " and tries again in place",
                 "the first is " + record(*sum) + "; " + attempts + until(*sum) + behind);
    }
    add(*sum, 94, member + " fails at " + record(*sum) + " and tries again in place",
        grouped(sum->records) + (sum->records == 1 ? " attempt" : " attempts") + until(*sum) + behind);
  }

  void ended(WorkAct act, const char* does, const std::string& next) {
    const Sum* sum = find(act);
    if (sum == nullptr) return;
    const std::string times = sum->records == 1 ? "" : "; such ends in all: " + grouped(sum->records) + until(*sum);
    add(*sum, 94, tale_.view.host(sum->first.member).name + does + record(*sum),
        next + (failure_.restart ? short_duration(*failure_.restart) : "") + times);
  }

  // Every record passes through the first retry topic, so no other topic has more.
  std::int64_t records_sent_on() const {
    std::int64_t most = 0;
    for (const auto& [which, sources] : tale_.view.history().group(group_.name)->acted_on) {
      if (which.first != WorkAct::sent_on) continue;
      std::int64_t records = 0;
      for (const auto& [source, numbers] : sources) records += numbers.size();
      most = std::max(most, records);
    }
    return most;
  }

  void sent() {
    for (const WorkAct act : {WorkAct::sent_on, WorkAct::dead_lettered})
      if (const Sum* sum = find(act)) {
        const std::string to = act == WorkAct::sent_on && failure_.retry_topics.size() > 1
                                   ? "retry topics"
                                   : tale_.view.names().topic(sum->first.to);
        const std::int64_t records = act == WorkAct::sent_on ? records_sent_on() : sum->distinct;
        std::string text = group_.name + " sends " + records_text(records) + " to " + to + until(*sum);
        if (const Sum* again = act == WorkAct::dead_lettered ? find(WorkAct::buried_again) : nullptr)
          text += "; " + grouped(again->distinct) + (again->distinct == 1 ? " is" : " are") + " stored there " +
                  (again->records == again->distinct ? "twice" : "more than once");
        add(*sum, 90, std::move(text), why_failed(*sum));
      }
  }

  const Tale& tale_;
  const GroupSpec& group_;
  const FailureSpec& failure_;
  std::vector<StoryLine>& lines_;
  std::map<WorkAct, Sum> sums_;
};

}  // namespace

void tell_work(const Tale& tale, std::vector<StoryLine>& lines) {
  for (const GroupSpec& group : tale.view.scenario().consumers)
    if (const GroupHistory* history = tale.view.history().group(group.name); group.prototype.one_by_one() && history)
      WorkTeller{tale, group, *history, lines}.tell();
}

}  // namespace kafkasim::sim
