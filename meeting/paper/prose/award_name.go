package prose

import "thuky/meeting/lazy"

// honoraryTitlePattern matches the name of an award that is a title for its holder, such as
// "Lao động tiên tiến", and not a thing to hand over, such as a flag or a certificate.
var honoraryTitlePattern = lazy.Regexp(
	`^[“"]?(?i:(?:tập thể )?lao động (?:tiên tiến|xuất sắc)|chiến s[ĩỹ] (?:thi đua|tiên tiến)|` +
		`đơn vị (?:quyết thắng|tiên tiến)|anh hùng )`)

// AwardAsObject returns the name of an award as the object of "tặng" (to grant) in the phrase
// with the given key. A title needs the noun "danh hiệu" there. The name is unchanged if the
// organisation has its own wording, which may have that noun already.
func (w *Writer) AwardAsObject(key, award string) string {
	if w.IsVietnamese() && !w.HasCustomPhrase(key) && honoraryTitlePattern().MatchString(award) {
		return "danh hiệu " + award
	}
	return award
}
