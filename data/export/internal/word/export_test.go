package word

const MaxWordLists = maxWordLists

const CustomPropertiesPart = customPropertiesPart

var RowHeight = rowHeight
