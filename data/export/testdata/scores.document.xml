<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><w:body>
<w:p><w:pPr><w:pStyle w:val="Agency"/></w:pPr><w:r><w:t xml:space="preserve">RIVERSIDE COMMUNITY ASSOCIATION</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Title"/></w:pPr><w:r><w:t xml:space="preserve">TABLE OF SCORES</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Subtitle"/></w:pPr><w:r><w:t xml:space="preserve">2026</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="AfterTable"/><w:spacing w:after="240"/></w:pPr></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="14003" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="666"/><w:gridCol w:w="4001"/><w:gridCol w:w="1334"/><w:gridCol w:w="1333"/><w:gridCol w:w="1334"/><w:gridCol w:w="1334"/><w:gridCol w:w="1333"/><w:gridCol w:w="1334"/><w:gridCol w:w="1334"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">No.</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Member</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">Standard</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">Own score</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">Checked</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">Bonus</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">Deducted</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">Total</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">Rank</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Northgate Branch</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1,000</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982.5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">975</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">-2.5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982.5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">2</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Southbank Branch</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1,000</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">975.25</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">960</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">0</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">0</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">960</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">2</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="14003" w:type="dxa"/><w:gridSpan w:val="9"/><w:tcBorders><w:left w:val="nil"/><w:bottom w:val="nil"/><w:right w:val="nil"/></w:tcBorders><w:tcMar><w:left w:w="0" w:type="dxa"/><w:right w:w="0" w:type="dxa"/></w:tcMar></w:tcPr><w:p><w:pPr><w:pStyle w:val="AfterTable"/></w:pPr></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="Frame"/><w:tblW w:w="14003" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="4667"/><w:gridCol w:w="4668"/><w:gridCol w:w="4668"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="4667" w:type="dxa"/><w:vAlign w:val="bottom"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Office"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">SECRETARY</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Signer"/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4668" w:type="dxa"/><w:vAlign w:val="bottom"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Office"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">HEAD TELLER</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Signer"/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4668" w:type="dxa"/><w:vAlign w:val="bottom"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Office"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">CHAIR</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Signer"/></w:pPr></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
<w:sectPr><w:footerReference w:type="first" r:id="footer1"/><w:footerReference w:type="default" r:id="footer2"/><w:pgSz w:w="16838" w:h="11906" w:orient="landscape"/><w:pgMar w:top="1417" w:right="1417" w:bottom="1417" w:left="1417" w:header="709" w:footer="709" w:gutter="0"/><w:pgNumType w:fmt="decimal" w:start="1"/><w:titlePg/></w:sectPr></w:body></w:document>