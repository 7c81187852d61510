#include "sim/serve/wire/data.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include <fmt/format.h>

#include "core/base/invariant.hpp"

namespace kafkasim::sim::wire {
namespace {

constexpr std::int64_t kMaxValues = 200'000;  // in one message; each takes about 120 bytes of memory
constexpr std::int64_t kMaxString = std::numeric_limits<std::int16_t>::max();
constexpr std::size_t kUuidBytes = 16;

class LayoutParser {
 public:
  explicit LayoutParser(std::string_view text) : rest_{text} {}

  std::vector<Layout> fields() {
    std::vector<Layout> layouts;
    while (true) {
      while (accept(" ")) {
      }
      if (rest_.empty() || accept("]") || accept("}")) return layouts;
      layouts.push_back(field());
    }
  }

 private:
  bool accept(std::string_view word) {
    const bool found = rest_.starts_with(word);
    if (found) rest_.remove_prefix(word.size());
    return found;
  }

  template <class Number>
  Number number() {
    Number value = 0;
    const char* end = std::from_chars(rest_.data(), rest_.data() + rest_.size(), value).ptr;
    rest_.remove_prefix(static_cast<std::size_t>(end - rest_.data()));
    return value;
  }

  Layout field() {
    Layout layout;
    layout.name = rest_.substr(0, rest_.find(':'));
    INVARIANT(layout.name.size() < rest_.size(), "a field has a name and a type");
    rest_.remove_prefix(layout.name.size() + 1);
    layout.list = accept("[");
    if (layout.list || accept("{")) {
      layout.members = fields();
    } else if (accept("i")) {
      layout.type = Layout::Type::integer;
      layout.width = number<int>() / 8;
    } else {
      layout.type = accept("str") ? Layout::Type::string : accept("bytes") ? Layout::Type::bytes : Layout::Type::uuid;
      INVARIANT(layout.type != Layout::Type::uuid || accept("uuid"), "a field has a known type");
    }
    layout.list = accept("*") || layout.list;
    if (accept("@")) layout.first = number<int>();
    if (accept("-")) layout.last = number<int>();
    if (accept("?")) layout.nullable = number<int>();
    if (accept("=")) layout.fallback = number<std::int64_t>();
    if (accept("#")) layout.tag = number<int>();
    return layout;
  }

  std::string_view rest_;
};

bool exists_in(const Layout& layout, Version version) {
  return layout.first <= version.number && version.number <= layout.last;
}

// The length -1 means null.
std::int64_t read_length(ByteReader& reader, Version version, int width) {
  return version.flexible ? static_cast<std::int64_t>(reader.unsigned_varint()) - 1 : reader.integer(width);
}

void write_length(std::string& out, std::int64_t length, Version version, int width) {
  if (version.flexible)
    put_unsigned_varint(out, static_cast<std::uint64_t>(length + 1));
  else
    put_integer(out, length, width);
}

}  // namespace

Layout parse_layout(std::string_view text) {
  Layout layout;
  layout.members = LayoutParser{text}.fields();
  return layout;
}

void skip_tagged_fields(ByteReader& reader) {
  for (std::uint64_t count = reader.unsigned_varint(); count > 0; --count) {
    reader.unsigned_varint();
    reader.take(static_cast<std::int64_t>(reader.unsigned_varint()));
  }
}

Data::Data(const Layout& layout, bool list)
    : layout_{&layout},
      list_{list},
      null_{list == layout.list && (layout.nullable != Layout::kNoVersion || layout.tag >= 0)},
      number_{layout.fallback} {
  if (list) return;
  members_.reserve(layout.members.size());
  for (const Layout& member : layout.members) members_.emplace_back(member);
}

Data Data::read(const Layout& layout, ByteReader& reader, Version version) {
  Data data{layout};
  std::int64_t budget = kMaxValues;
  data.fill(reader, version, budget);
  return data;
}

void Data::fill(ByteReader& reader, Version version, std::int64_t& budget) {
  const Layout& layout = *layout_;
  budget -= 1 + std::ssize(members_);
  if (budget < 0) throw BadInput{"the request has too many fields"};
  null_ = false;
  if (list_ || layout.type == Layout::Type::string || layout.type == Layout::Type::bytes) {
    const bool is_string = !list_ && layout.type == Layout::Type::string;
    const std::int64_t length = read_length(reader, version, is_string ? 2 : 4);
    null_ = length < 0;
    if (null_ && (version.number < layout.nullable || list_ != layout.list))
      throw BadInput{"'" + std::string{layout.name} + "' is null"};
    if (length > std::ssize(reader.rest()) || (is_string && length > kMaxString))
      throw BadInput{fmt::format("'{}' has the impossible length {}", layout.name, length)};
    if (!list_ && !null_) view_ = reader.take(length);
    for (std::int64_t i = 0; list_ && i < length; ++i)
      items_.emplace_back(Data{layout, false}).fill(reader, version, budget);
  } else if (layout.type == Layout::Type::integer) {
    number_ = reader.integer(layout.width);
  } else if (layout.type == Layout::Type::uuid) {
    view_ = reader.take(kUuidBytes);
  } else {
    null_ = version.number >= layout.nullable && !layout.list && reader.integer(1) < 0;
    if (null_) return;
    for (Data& member : members_)
      if (exists_in(*member.layout_, version) && member.layout_->tag < 0) member.fill(reader, version, budget);
    if (version.flexible) skip_tagged_fields(reader);
  }
}

void Data::write(std::string& out, Version version) const {
  const Layout& layout = *layout_;
  const bool nullable = version.number >= layout.nullable && list_ == layout.list;
  if (list_) {
    write_length(out, null_ && nullable ? -1 : std::ssize(items_), version, 4);
    for (const Data& item : items_) item.write(out, version);
  } else if (layout.type == Layout::Type::integer) {
    put_integer(out, number_, layout.width);
  } else if (layout.type == Layout::Type::uuid) {
    out.append(view()).append(kUuidBytes - view().size(), '\0');
  } else if (layout.type == Layout::Type::structure) {
    if (nullable) put_integer(out, null_ ? -1 : 1, 1);
    if (!nullable || !null_) write_members(out, version);
  } else {
    const bool is_string = layout.type == Layout::Type::string;
    const std::string_view bytes = is_string ? view().substr(0, kMaxString) : view();
    write_length(out, null_ && nullable ? -1 : std::ssize(bytes), version, is_string ? 2 : 4);
    out.append(bytes);
  }
}

void Data::write_members(std::string& out, Version version) const {
  std::string tagged;
  std::uint64_t tags = 0;
  for (const Data& member : members_) {
    if (!exists_in(*member.layout_, version)) continue;
    if (member.layout_->tag < 0) {
      member.write(out, version);
    } else if (!member.null_) {
      std::string bytes;
      member.write(bytes, version);
      put_unsigned_varint(tagged, static_cast<std::uint64_t>(member.layout_->tag));
      put_unsigned_varint(tagged, bytes.size());
      tagged += bytes;
      ++tags;
    }
  }
  if (!version.flexible) return;
  put_unsigned_varint(out, tags);
  out += tagged;
}

bool Data::has(std::string_view name) const {
  return std::ranges::any_of(members_, [name](const Data& member) { return member.layout_->name == name; });
}

const Data& Data::operator[](std::string_view name) const {
  for (const Data& member : members_)
    if (member.layout_->name == name) return member;
  fail_invariant(name, "the layout has this field", __FILE__, __LINE__);
}

Data& Data::edit(std::string_view name) {
  Data& member = const_cast<Data&>((*this)[name]);
  member.null_ = false;
  return member;
}

Data& Data::set(std::string_view name, std::int64_t value) {
  edit(name).number_ = value;
  return *this;
}

Data& Data::set_text(std::string_view name, std::string value) {
  edit(name).owned_ = std::move(value);
  return *this;
}

Data& Data::push(std::string_view name, std::int64_t value) {
  add(name).number_ = value;
  return *this;
}

Data& Data::push_text(std::string_view name, std::string value) {
  add(name).owned_ = std::move(value);
  return *this;
}

Data& Data::add(std::string_view name) {
  Data& list = edit(name);
  return list.items_.emplace_back(Data{*list.layout_, false});
}

}  // namespace kafkasim::sim::wire
