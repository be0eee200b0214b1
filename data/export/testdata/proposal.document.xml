<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><w:body>
<w:p><w:pPr><w:pStyle w:val="Agency"/></w:pPr><w:r><w:t xml:space="preserve">LAKESIDE ASSOCIATION, BOARD OF DIRECTORS</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Number"/></w:pPr><w:r><w:t xml:space="preserve">No. 5/2026</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="PlaceDate"/></w:pPr><w:r><w:t xml:space="preserve">Lakeside, March 10, 2026</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Title"/></w:pPr><w:r><w:t xml:space="preserve">PROPOSAL</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Subtitle"/></w:pPr><w:r><w:t xml:space="preserve">Proposal of the Community Service Award for 2026</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="AfterTable"/><w:spacing w:after="240"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="Centred"/></w:pPr><w:r><w:t xml:space="preserve">To: The Council of Associations</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">On the votes taken on March 10, 2026, the Board proposes the Community Service Award for three members, whose work over the past year has kept the library open in the evenings and at weekends.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:keepNext/><w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr></w:pPr><w:r><w:t xml:space="preserve">Amelia Hart;</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:keepNext/><w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr></w:pPr><w:r><w:t xml:space="preserve">Ben Okafor;</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:keepNext/><w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr></w:pPr><w:r><w:t xml:space="preserve">Clara Whitfield.</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="Frame"/><w:tblW w:w="9405" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="4702"/><w:gridCol w:w="4703"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="4702" w:type="dxa"/><w:vAlign w:val="bottom"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Office"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">PRESIDENT</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Signer"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Daniel Price</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4703" w:type="dxa"/><w:vAlign w:val="bottom"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="SignatureHint"/><w:keepNext/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="9405" w:type="dxa"/><w:gridSpan w:val="2"/><w:tcBorders><w:left w:val="nil"/><w:bottom w:val="nil"/><w:right w:val="nil"/></w:tcBorders><w:tcMar><w:left w:w="0" w:type="dxa"/><w:right w:w="0" w:type="dxa"/></w:tcMar></w:tcPr><w:p><w:pPr><w:pStyle w:val="SentTo"/></w:pPr><w:r><w:t xml:space="preserve">Copies to:</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Receivers"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">The Council of Associations</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Receivers"/></w:pPr><w:r><w:t xml:space="preserve">File</w:t></w:r></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
<w:sectPr><w:footerReference w:type="first" r:id="footer1"/><w:footerReference w:type="default" r:id="footer2"/><w:pgSz w:w="12240" w:h="15840"/><w:pgMar w:top="1417" w:right="1417" w:bottom="1417" w:left="1417" w:header="709" w:footer="709" w:gutter="0"/><w:pgNumType w:fmt="decimal" w:start="1"/><w:titlePg/></w:sectPr></w:body></w:document>