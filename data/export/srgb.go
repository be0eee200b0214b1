package export

import (
	"encoding/binary"
	"math"
	"slices"
)

// sRGBProfile returns an ICC profile (version 2.1) of the colour space sRGB. An
// archival PDF includes it to define its colours.
func sRGBProfile() []byte {
	const headerSize, entrySize = 128, 12
	white, curve := iccColour(0.9642, 1, 0.8249), sRGBCurve()
	const unusedTranslations = 78 // bytes
	tags := []struct {
		name string
		data []byte
	}{
		{"desc", append([]byte("desc\x00\x00\x00\x00\x00\x00\x00\x05sRGB\x00"), make([]byte, unusedTranslations)...)},
		{"cprt", []byte("text\x00\x00\x00\x00No copyright\x00")},
		{"wtpt", white},
		{"rXYZ", iccColour(0.4361, 0.2225, 0.0139)},
		{"gXYZ", iccColour(0.3851, 0.7169, 0.0971)},
		{"bXYZ", iccColour(0.1431, 0.0606, 0.7141)},
		{"rTRC", curve},
		{"gTRC", curve},
		{"bTRC", curve},
	}
	table := binary.BigEndian.AppendUint32(nil, uint32(len(tags)))
	dataStart := headerSize + len(table) + entrySize*len(tags)
	var data []byte
	for _, tag := range tags {
		table = binary.BigEndian.AppendUint32(append(table, tag.name...), uint32(dataStart+len(data)))
		table = binary.BigEndian.AppendUint32(table, uint32(len(tag.data)))
		data = slices.Concat(data, tag.data, make([]byte, -len(tag.data)&3)) // tags start at multiples of four
	}
	header := make([]byte, headerSize)
	binary.BigEndian.PutUint32(header, uint32(dataStart+len(data)))
	copy(header[8:], "\x02\x10\x00\x00"+"mntr"+"RGB "+"XYZ ") // the version, the class and the two colour spaces
	copy(header[24:], "\x07\xea\x00\x01\x00\x01")             // a fixed year, month and day
	copy(header[36:], "acsp")                                 // the signature of the format
	copy(header[68:], white[8:])                              // the illuminant, D50
	return slices.Concat(header, table, data)
}

// iccColour returns the tag of an ICC profile that holds a colour in CIE XYZ.
func iccColour(x, y, z float64) []byte {
	tag := []byte("XYZ \x00\x00\x00\x00")
	for _, value := range []float64{x, y, z} {
		tag = binary.BigEndian.AppendUint32(tag, uint32(math.Round(value*(1<<16))))
	}
	return tag
}

// sRGBCurve returns the tag of an ICC profile that converts a channel of sRGB to
// linear light (IEC 61966-2-1).
func sRGBCurve() []byte {
	const points = 64
	tag := binary.BigEndian.AppendUint32([]byte("curv\x00\x00\x00\x00"), points)
	for i := range points {
		value := float64(i) / (points - 1)
		light := value / 12.92
		if value > 0.04045 {
			light = math.Pow((value+0.055)/1.055, 2.4)
		}
		tag = binary.BigEndian.AppendUint16(tag, uint16(math.Round(light*math.MaxUint16)))
	}
	return tag
}
