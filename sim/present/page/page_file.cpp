#include "sim/present/page/page_file.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/page/assets.hpp"
#include "sim/present/page/page_charts.hpp"
#include "sim/present/page/page_figures.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kGenerator = "<meta name=\"generator\" content=\"kafkasim\">";

std::string html_escaped(std::string_view text) {
  return with_all_replaced(with_all_replaced(text, "&", "&amp;"), "<", "&lt;");
}

// Escapes each '<', so that the JSON cannot close the script element that contains it.
std::string script_escaped(std::string_view json) { return with_all_replaced(json, "<", "\\u003c"); }

void write_files(JsonWriter& json, const std::vector<PageSource>& files) {
  json.begin_array();
  for (const PageSource& file : files) {
    json.record({{"file", file.file}, {"text", file.text}}, false);
  }
  json.end_array();
}

std::string engine_element(const PageContents& contents) {
  if (!contents.engine) return "";
  return "<script type=\"application/json\" id=\"engine\">" + script_escaped(contents.engine->module) + "</script>";
}

}  // namespace

std::string page_document(const PageContents& contents) {
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_object();
  json.fields({{"format", 1}, {"command", contents.command}});
  write_files(json.key("sources"), contents.sources);
  if (contents.engine) {
    json.key("live").begin_object();
    json.key("sets").list(stored_overrides(contents.engine->overrides),
                          [&](const std::string& text) { json.string(text); });
    write_files(json.key("data"), contents.engine->data);
    json.end_object();
  }
  if (contents.write_more_fields != nullptr) contents.write_more_fields(json);
  json.key("runs").begin_array();
  const std::size_t count = std::min(contents.runs.size(), kMaxPageRuns);
  const PageFigures figures{contents.runs, count};
  const PageCharts charts{contents.runs, count};
  for (std::size_t i = 0; i < count; ++i) {
    json.begin_object();
    json.field("label", contents.runs[i].label);
    std::string_view data = contents.runs[i].data;
    while (data.ends_with('\n')) data.remove_suffix(1);
    json.key("run").raw(data);
    figures.write(json, i);
    charts.write(json, i);
    if (!contents.runs[i].what_if.empty()) json.key("cures").raw(contents.runs[i].what_if);
    if (!contents.runs[i].comparison.empty()) json.key("comparison").raw(contents.runs[i].comparison);
    json.end_object();
  }
  json.end_array();
  json.end_object();
  return json.take();
}

std::string page_html(const PageContents& contents, const std::string& title) {
  const page::Assets& assets = page::kAssets;
  std::string html;
  // The placeholders are replaced in one pass, because text from the user may look like a placeholder.
  std::string_view rest = assets.page;
  while (true) {
    const std::size_t start = rest.find("{{");
    html += rest.substr(0, start);
    if (start == std::string_view::npos) break;
    const std::size_t end = rest.find("}}", start);
    INVARIANT(end != std::string_view::npos, "a mark of the page ends");
    const std::string_view name = rest.substr(start + 2, end - start - 2);
    if (name == "TITLE")
      html += html_escaped(printable_line(title));
    else if (name == "STYLE")
      html += assets.style;
    else if (name == "LIBRARY")
      html += assets.d3;
    else if (name == "PROGRAM")
      html += assets.program;
    else if (name == "ENGINE")
      html += engine_element(contents);
    else
      html += script_escaped(page_document(contents));
    rest.remove_prefix(end + 2);
  }
  return html;
}

bool is_page(std::string_view html) { return html.substr(0, 400).contains(kGenerator); }

}  // namespace kafkasim::sim
